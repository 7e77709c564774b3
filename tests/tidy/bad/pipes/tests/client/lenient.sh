list | head -n 1
