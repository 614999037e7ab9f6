harmed:
  panic: { ordinary: yes, sandboxed: yes, elsewhere: no }
  processes: { ordinary: yes, sandboxed: no, elsewhere: no }
  logs: { ordinary: yes, sandboxed: yes, elsewhere: no }
  memory: { ordinary: no, sandboxed: no, elsewhere: no }
