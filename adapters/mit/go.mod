module orrery/mitraft

go 1.21
