sides:
  city-a: { writes: yes, fresh: yes, old: yes, running: yes, starting: yes }
  city-b: { writes: no, fresh: no, old: yes, running: yes, starting: no }
copies: "3"
