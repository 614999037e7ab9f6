right:
  classes-capital:
    says: the classes in capital letters
    answers:
      devices: { tor: MAC, core: IP, border: IP, lvs: PORT, mgw: PORT, nat: PORT, nginx: URL, ingress: URL }
  items-turned:
    says: the devices from the last to the first
    answers:
      devices: { ingress: url, nginx: url, nat: port, mgw: port, lvs: port, border: ip, core: ip, tor: mac }
  as-text: { says: the numbers as text, answers: { usable: "254", smallest: "26" } }

wrong:
  lvs-url:
    says: LVS reads URLs
    answers: { devices/lvs: url }
    fails: devices
    message: devices/balancer
  tor-ip:
    says: the switch of a rack reads addresses
    answers: { devices/tor: ip }
    fails: devices
  core-in-rack:
    says: inside a rack through the core
    answers: { same-rack: 3 }
    fails: same-rack
    message: same-rack/core
  cables-counted:
    says: cables in place of devices
    answers: { other-rack: 4 }
    fails: other-rack
    message: other-rack/cables
  one-core: { says: both sites on one core, answers: { other-site: 3 }, fails: other-site }
  all-usable: { says: all 256 addresses, answers: { usable: 256 }, fails: usable, message: usable/all }
  always-24: { says: "a /24, as always", answers: { smallest: 24 }, fails: smallest, message: smallest/habit }
  too-small: { says: a /27, answers: { smallest: 27 }, fails: smallest }
  static-left: { says: the static way too, answers: { left: both }, fails: left, message: left/both }
  nothing-left: { says: nothing at all, answers: { left: none }, fails: left, message: left/none }
  static-only: { says: the static way only, answers: { left: static }, fails: left, message: left/static }
evidence:
  devices: { nothing: "The answer is a judgement that follows the chapter." }
  same-rack: { arithmetic: "The rack's switch." }
  other-rack: { arithmetic: "Two rack switches and one core switch." }
  other-site: { arithmetic: "Two rack switches and two core switches." }
  usable: { arithmetic: "256 - 2." }
  smallest: { arithmetic: "A /27 has 30 usable addresses, and a /26 has 62." }
  left: { nothing: "The answer is a fact about this lab's own cluster or files." }
