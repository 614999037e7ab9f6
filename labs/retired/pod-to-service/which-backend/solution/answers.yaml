share: { fresh: { percent: "40" }, kept: { percent: "0" }, loyal: { percent: "0" } }
cure: { proxy: { helps: no }, forget: { helps: no }, reconnect: { helps: yes } }
