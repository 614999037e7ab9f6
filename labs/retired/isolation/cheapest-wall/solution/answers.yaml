people: { secrets: namespace, role: cluster }
packets: { connect: policy, names: cluster }
failures: { crash: machine, api-server: cluster }
