clients:
  variable: { works: no }
  first-answer: { works: no }
  each-time: { works: yes }
  open: { works: yes }
change: refused
