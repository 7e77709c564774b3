package a

func Same(n int) int {
  n = n
	return n
}
