output "notes" {
  value = file("unbuilt.txt")
}
