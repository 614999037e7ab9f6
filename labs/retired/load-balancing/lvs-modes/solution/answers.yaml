packets:
  nat-request: { from: client, to: server, frame: server }
  nat-reply: { from: server, to: client, frame: director }
  dr-request: { from: client, to: virtual, frame: server }
  dr-reply: { from: virtual, to: client, frame: router }
  tun-request: { from: director, to: server, frame: server }
  tun-reply: { from: virtual, to: client, frame: router }
answers: director
