variable "known" { type = map(list(bool)) }
variable "fits" { type = list(list(list(list(list(list(map(bool))))))) }
variable "long" { type = list(list(list(list(list(list(list(list(string)))))))) }
variable "legacy" { type = list(any) }
variable "tuples" { type = tuple([tuple([]), tuple([any]), object({}), tuple([object({ a = set(number) })])]) }

variable "defaults" {
  type = list(object({
    a    = optional(string)
    b    = optional(number, -1)
    c    = optional(number, 1.50)
    d    = optional(string, "$${x}\n")
    e    = optional(list(list(string)), [[]])
    f    = optional(map(any), { "a b" = [1], c = [] })
    g    = optional(object({ n = optional(bool, true) }), {})
    h-i  = optional(any, null)
    for  = string
    null = object({ sum = optional(number, 1 + 2) })
  }))
}
