deaths:
  three-one: { writes: yes, gets: yes, cached: yes }
  three-two: { writes: no, gets: no, cached: yes }
  four-one: { writes: yes, gets: yes, cached: yes }
  four-two: { writes: no, gets: no, cached: yes }
  five-two: { writes: yes, gets: yes, cached: yes }
  five-three: { writes: no, gets: no, cached: yes }
back: by-itself
