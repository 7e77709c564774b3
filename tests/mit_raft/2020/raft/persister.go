package raft

type Persister struct{ state []byte }

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) SaveRaftState(state []byte) { p.state = state }
func (p *Persister) ReadRaftState() []byte      { return p.state }
