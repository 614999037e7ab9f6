canary-route/task:
  source: f0ulqb
  linted: ijq8al
  text: |-
    # 把一部分请求切到新版本

    `route.yaml` 中的 HTTPRoute 把书店网站 `shop.example` 的所有请求都发给 Service `stable`。新版本对应的是 Service `canary`。两者都使用 **5678** 端口，响应内容是各自的名字。修改路由，然后点击“**提交配置**”。

    - 普通请求的**四分之一**必须发给 `canary`，其余发给 `stable`。
    - 带请求头 **`X-Tester: yes`** 的请求必须发给 `canary`。`"yes"` 要加引号，因为 YAML 会把不带引号的 `yes` 解析为 true。
    - 以上两条有一个例外：**`/checkout`** 及其子路径必须发给 `stable`，测试人员的请求也一样。

    用 `curl -H 'Host: shop.example' http://203.0.113.10/` 多测几次，加与不加 `-H 'X-Tester: yes'` 都要试。
canary-route/steps.split:
  source: n49jsl
  linted: sbgzkb
  text: 书店的新版本运行在 Service `canary` 后面，端口是 5678。修改 `route.yaml` 并点击“**提交配置**”，把四分之一的请求分给它，其余留给 `stable`。
canary-route/steps.testers:
  source: xzowtt
  linted: tawn0k
  text: '测试人员希望每次都访问新版本。把带有请求头 `X-Tester: yes` 的请求发给 `canary`；`"yes"` 要加引号，YAML 才会把它当作字符串。'
canary-route/steps.checkout:
  source: xyoz7c
  linted: 03tiiu
  text: 支付太重要，不能拿来试验。把 `/checkout` 及其下所有路径都发给 `stable`，测试人员也不例外。
canary-route/checks.split.title:
  source: i7cjch
  linted: n1ibfj
  text: 四分之一的普通请求发给 canary
canary-route/checks.split.proves:
  source: iija5p
  linted: 7sggas
  text: 后端分到的比例，等于它的权重除以该规则的权重之和。
canary-route/checks.testers.title:
  source: dhrtnh
  linted: ygdxzd
  text: 测试人员访问到 canary
canary-route/checks.testers.proves:
  source: 7190k4
  linted: ul4i9b
  text: 路径相同的规则中，带请求头匹配的那条优先。
canary-route/checks.checkout.title:
  source: 3bp42s
  linted: 78ihjk
  text: 发布期间，结账请求仍由 stable 处理
canary-route/checks.checkout.proves:
  source: a2176b
  linted: d0056l
  text: 更长的路径优先于请求头匹配。
canary-route/messages.split/everyone.expected:
  source: 63o10k
  linted: dsitn6
  text: '`canary` 分到四分之一'
canary-route/messages.split/everyone.observed:
  source: xkpcdt
  linted: 84eg2r
  text: '`stable` 没有流量'
canary-route/messages.split/everyone.happened:
  source: 67kgws
  linted: t8sknq
  text: 这条路由现在只指向未经验证的 `canary`。
canary-route/messages.split/everyone.next:
  source: jjtbam
  linted: advu10
  text: 把两个 Service 写进同一条规则的 `backendRefs`。权重是比例，四分之一就是 1 比 3。
canary-route/messages.split/weights.expected:
  source: oyn9vo
  linted: 9l81hu
  text: 有一条规则把 25% 的请求分给 canary
canary-route/messages.split/weights.happened:
  source: wbjxd2
  linted: us49fd
  text: 路由没有把请求按四分之一的比例分给 `canary`。
canary-route/messages.split/weights.next:
  source: jjtbam
  linted: advu10
  text: 把两个 Service 写进同一条规则的 `backendRefs`。权重是比例，四分之一就是 1 比 3。
canary-route/messages.split.expected:
  source: 6ei31t
  linted: 05xyrc
  text: 两个版本都收到普通请求
canary-route/messages.split.happened:
  source: qp6qlp
  linted: f5tuph
  text: 有些普通请求没有在两个版本之间分流。
canary-route/messages.split.next:
  source: bctwz8
  linted: lj7n6f
  text: 查看 `kubectl describe httproute shop`。普通请求是否都命中带权重的规则？端口对吗？
canary-route/messages.testers.expected:
  source: s6n4y6
  linted: eeegny
  text: '除结账路径外，带 X-Tester: yes 的请求都到达 canary'
canary-route/messages.testers.happened:
  source: hucgjr
  linted: m2qv0y
  text: 测试人员的请求走错了：{found}。
canary-route/messages.testers.next:
  source: g2jaah
  linted: eelrqk
  text: 添加一条匹配该请求头的规则，后端只写 `canary`。
canary-route/messages.checkout/release.expected:
  source: kexsbp
  linted: hep0cf
  text: 发布已经开始，canary 分到 25%
canary-route/messages.checkout/release.happened:
  source: zplj20
  linted: cdrxco
  text: '`canary` 分到的普通请求不是四分之一。'
canary-route/messages.checkout/release.next:
  source: 00if18
  linted: h4kj9m
  text: 先拆分普通请求。做到这一步，`/checkout` 的例外才算数。
canary-route/messages.checkout.expected:
  source: am6nyh
  linted: z17t5p
  text: 所有结账请求都到达 stable
canary-route/messages.checkout.happened:
  source: d59xct
  linted: ohc9je
  text: 结账请求走错了：{found}。
canary-route/messages.checkout.next:
  source: wq0hfp
  linted: l4s7nc
  text: 为 `PathPrefix` `/checkout` 添加一条规则，不限定请求头和方法，后端只写 `stable`。
canary-route/phrases.share:
  source: bijzdq
  linted: 1rc3zk
  text: canary 分到 {percent}%
canary-route/phrases.to-status:
  source: io9f51
  linted: xmygwx
  text: '{request} 得到了状态码 {status}'
canary-route/phrases.to-weights:
  source: 4aah7o
  linted: 92loqr
  text: '{request} 命中了带权重的规则'
canary-route/phrases.to-backend:
  source: 8hqlyu
  linted: 7z5py2
  text: '{request} 到达了 {backend}'
canary-route/hints.0:
  source: cvsgs4
  linted: shvk2h
  text: 需要三条规则。顺序无所谓，因为最具体的匹配优先。
canary-route/hints.1:
  source: 0y8zlg
  linted: 6hrvcp
  text: 一条规则不写 `matches`，配两个带权重的后端；一条匹配请求头；还有一条匹配路径前缀。
canary-route/hints.2:
  source: kb1uwd
  linted: ws9tv6
  text: '给 `stable` 设置 `weight: 3`，给 `canary` 设置 `weight: 1`。再为 `canary` 添加一条带 `matches: [{headers: [{name: X-Tester, value: "yes"}]}]` 的规则，为 `stable` 添加一条带 `matches: [{path: {type: PathPrefix, value: /checkout}}]` 的规则。'
forward-the-request/task:
  source: zy62cq
  linted: 98zhci
  text: |-
    # 正确转发路径、主机名和客户端地址

    nginx 是 `web` 和 `api` 前面的第一层代理，这两个后端会在响应中回显收到的路径和请求头。修正 nginx 发给它们的内容：

    - `api` 收到的路径**不带前缀**，即 `/api/users` 到达时变成 `/users`。它仍然要收到 `X-Api-Version: 2`。
    - 两个后端都能看到客户端请求的**主机名**。
    - 两个后端收到的 `X-Forwarded-For` 中**只有真实客户端的地址**，即使客户端伪造了这个请求头。

    修改 `proxy.yaml` 后点击“**提交配置**”，代理会随之重启。用 `curl -H 'Host: shop.example' http://worker-1:30080/api/users` 测试。
forward-the-request/steps.paths:
  source: cv8tx8
  linted: 8dr6ug
  text: |-
    `api` 要的是 `/users`，nginx 发去的却是 `/api/users`。修改 `proxy.yaml` 并点击“**提交配置**”：`/api/` 下的路径去掉这个前缀，其他路径原样转发给 `web`。

    `curl -H 'Host: shop.example' http://worker-1:30080/api/users`
forward-the-request/steps.headers:
  source: fcaeim
  linted: 4h3oq8
  text: |-
    后端不知道请求来自谁、访问的是哪个网站。把客户端请求的主机名传给两个后端，并在 `X-Forwarded-For` 中写入客户端的真实地址，即使它伪造了这个请求头。

    `curl -H 'Host: shop.example' -H 'X-Forwarded-For: 10.0.0.1' http://worker-1:30080/api/users`
forward-the-request/checks.paths.title:
  source: k7xbkl
  linted: ic7ifu
  text: 每个后端都收到自己需要的路径
forward-the-request/checks.paths.proves:
  source: 6q0rl3
  linted: mgj95h
  text: proxy_pass 中的路径会替换请求中 location 匹配到的那部分。
forward-the-request/checks.headers.title:
  source: w67755
  linted: 7nzme4
  text: 两个后端都能得知主机名和真实客户端
forward-the-request/checks.headers.proves:
  source: 2cn51i
  linted: tknjnh
  text: 代理发出的是一个新请求，只携带配置里要求传递的信息。
forward-the-request/messages.paths/starts.expected:
  source: ibopxv
  linted: 6mmubm
  text: 代理正常运行
forward-the-request/messages.paths/starts.happened:
  source: h4yevk
  linted: 80hxod
  text: nginx 没有启动。
forward-the-request/messages.paths/starts.next:
  source: o9u0p5
  linted: 96cn42
  text: 代理不接受这份配置。`kubectl logs deployment/proxy` 会给出行号和原因。
forward-the-request/messages.paths/simulated.expected:
  source: bmu7ic
  linted: ugzvna
  text: 只使用模拟器支持的指令
forward-the-request/messages.paths/simulated.happened:
  source: tp5f6r
  linted: msddqy
  text: 这条指令未模拟：{found}。
forward-the-request/messages.paths/simulated.next:
  source: 1zhnsn
  linted: 7u9x8u
  text: 它的效果无法评分，改用 `location`、`proxy_pass` 和 `proxy_set_header`。
forward-the-request/messages.paths/backend.expected:
  source: rlvx0w
  linted: 4t9md4
  text: /api/ 下的路径到达 api，其余都到达 web
forward-the-request/messages.paths/backend.happened:
  source: 0ft3v0
  linted: 43x68m
  text: 有请求没到达对应的后端：{found}。
forward-the-request/messages.paths/backend.next:
  source: 5oq9y8
  linted: bzxwtn
  text: 请求一下这个路径，找出与它匹配的 `location`，逐个字符对比。
forward-the-request/messages.paths.expected:
  source: vwdvuf
  linted: 7ktanq
  text: 只有发给 api 的请求去掉前缀
forward-the-request/messages.paths.happened:
  source: z4vteb
  linted: pkwqfy
  text: 后端收到的路径不对：{found}。
forward-the-request/messages.paths.next:
  source: h3p5v5
  linted: dij4er
  text: '`proxy_pass` 行的结尾对路径有什么影响？'
forward-the-request/messages.headers/host.expected:
  source: h5az3m
  linted: n9qgqi
  text: 两个后端都收到客户端请求的主机名
forward-the-request/messages.headers/host.happened:
  source: qvtabe
  linted: edy7lf
  text: 后端收到的主机名不对：{found}。
forward-the-request/messages.headers/host.next:
  source: bq2nfs
  linted: yofwm6
  text: 在这个后端的 location 里，哪些 `proxy_set_header` 行会生效？
forward-the-request/messages.headers.expected:
  source: hy4u6t
  linted: 46cxoi
  text: 只有发起连接的客户端的地址
forward-the-request/messages.headers.happened:
  source: 9qh7qn
  linted: 9d149f
  text: 后端收到的 `X-Forwarded-For` 不对：{found}。
forward-the-request/messages.headers.next:
  source: mqrfzx
  linted: 44glso
  text: '带上 `-H ''X-Forwarded-For: 10.0.0.1''` 分别请求两个 location，看看后端收到了什么。每个地址是从哪里来的？'
forward-the-request/messages.headers/version.expected:
  source: gnduwc
  linted: 34oo7s
  text: 'api 收到 X-Api-Version: 2'
forward-the-request/messages.headers/version.happened:
  source: v8kc30
  linted: kk6dnj
  text: '`api` 收不到 `X-Api-Version: 2` 了。'
forward-the-request/messages.headers/version.next:
  source: waargg
  linted: axh4rr
  text: 请求 `/api/users`，看看响应中回显的请求头。这个 location 中生效的是哪几行 `proxy_set_header`？
forward-the-request/phrases.other-value:
  source: iy1qh8
  linted: 4jyqnc
  text: '{backend} 收到的是 {field}={value}，而不是 {wanted}'
forward-the-request/hints.0:
  source: fkm8re
  linted: cdr7zm
  text: '从响应可以看出后端收到了什么。两个 location 都试一试，再加上 `-H ''X-Forwarded-For: 10.0.0.1''`，模拟伪造地址的客户端。'
forward-the-request/hints.1:
  source: ezr56n
  linted: ooebzp
  text: 在 `proxy_pass` 里加一个字符就能去掉前缀。那两个请求头需要用 `proxy_set_header` 设置，而且要在两个 location 中都生效。
forward-the-request/hints.2:
  source: oqd3w5
  linted: buc7qa
  text: 使用 `proxy_pass http://api/;`，并在每个 location 中写上 `proxy_set_header Host $host;` 和 `proxy_set_header X-Forwarded-For $remote_addr;`。
repair-an-alb/task:
  source: cl1equ
  linted: ebw759
  text: |-
    # 把 Ingress 迁移到 Application Load Balancer

    `ingress.yaml` 中的 Ingress 原先使用集群内的控制器，一切正常。自从把类改成 `alb`，它就一直没有地址。修好它，让 ALB **直接连接 Pod**，并且路由与原来一致：

    - 在 `shop.example` 上，`/images` 及其子路径发给 `images`，其余都发给 `shop`。
    - 其他主机名都发给 `landing`。

    从 `kubectl describe ingress shop` 入手。有了地址之后，用 `curl -H 'Host: shop.example' http://ADDRESS/images/cat.png` 测试。每个 Service 都会返回自己的名字。
repair-an-alb/steps.targets:
  source: x3t7wo
  linted: 6qwrr7
  text: |-
    Ingress `shop` 的类改成 `alb` 之后就没有地址了。它需要一个直连 Pod 的 ALB，修复 `ingress.yaml` 并点击“**提交配置**”。

    `kubectl describe ingress shop`
repair-an-alb/steps.routes:
  source: vxz63l
  linted: 14bzlg
  text: 恢复原来的路由：`shop.example` 的 `/images` 及其下的路径发给 `images`，其余发给 `shop`。其他主机名一律发给 `landing`。
repair-an-alb/checks.targets.title:
  source: 2dsjsr
  linted: nlxw5u
  text: ALB 有地址，并且直接连接 Pod
repair-an-alb/checks.targets.proves:
  source: sb3004
  linted: mkb05q
  text: IP 类型的目标不需要节点端口，所以可以搭配 ClusterIP Service。
repair-an-alb/checks.routes.title:
  source: s7ghbw
  linted: 3dix52
  text: 每个主机名和路径都到达对应的 Service
repair-an-alb/checks.routes.proves:
  source: awf452
  linted: pts07r
  text: ALB 采用第一条匹配的规则。它的控制器保留你写的主机顺序，但会把每个主机下较长的 `Prefix` 路径排在前面。
repair-an-alb/messages.targets/address.expected:
  source: v3wiho
  linted: aosmnk
  text: Ingress 获得 ALB 的地址
repair-an-alb/messages.targets/address.observed:
  source: ymk6o2
  linted: zxrhif
  text: 没有这样的地址
repair-an-alb/messages.targets/address.happened:
  source: kfdwnu
  linted: 7195b7
  text: Ingress `shop` 没有得到 ALB 的地址。
repair-an-alb/messages.targets/address.next:
  source: vdimn0
  linted: 1r52w9
  text: 查看 `kubectl describe ingress shop` 中的事件。控制器想用哪种目标？
repair-an-alb/messages.targets.expected:
  source: 1vsqsz
  linted: f6r13j
  text: Pod 收到来自 ALB（192.168.64.254）的连接
repair-an-alb/messages.targets.happened:
  source: i136tg
  linted: 3mheao
  text: 请求没有从 ALB 直接到达 Pod。
repair-an-alb/messages.targets.next:
  source: bav4d9
  linted: 6herjc
  text: 查看 `kubectl describe ingress shop` 中的注解、后端和事件。ALB 用的是哪种目标、哪个端口？
repair-an-alb/messages.routes.expected:
  source: 5ssg76
  linted: vvkect
  text: 每个请求都到达任务指定的 Service
repair-an-alb/messages.routes.happened:
  source: s480u6
  linted: n850in
  text: 有请求没到达对应的 Service（{found}）。
repair-an-alb/messages.routes.next:
  source: 4mssz2
  linted: mxxiw4
  text: 控制器保留你写的主机顺序，但会给每个主机的路径排序：先是 `Exact`，再是从长到短的 `Prefix`，最后是其余路径。最先匹配的是哪条规则？
repair-an-alb/phrases.gave:
  source: fx7x3k
  linted: wfyhdz
  text: '{host}{path} 返回：{text}'
repair-an-alb/phrases.no-connection:
  source: vnnbnl
  linted: vkr13e
  text: 没有连接到达任何 Pod
repair-an-alb/phrases.connection:
  source: xai5p6
  linted: mr3czo
  text: 连接来自 {source}
repair-an-alb/hints.0:
  source: x6vlbr
  linted: gjssi7
  text: 一共有三处故障。第一处可以从事件中看出来，另外两处要逐个测试 URL 才能发现。
repair-an-alb/hints.1:
  source: sfsjb2
  linted: y6ss9q
  text: 先设置目标类型，再看两条规则的顺序，以及 `/images` 的 `pathType`。
repair-an-alb/hints.2:
  source: 6eue3a
  linted: kdf7y0
  text: '添加注解 `alb.ingress.kubernetes.io/target-type: ip`，把没有主机名的规则移到最后，再把 `/images` 的类型改为 `Prefix`。'
repair-an-alb/simplified.0:
  source: 5jehb8
  linted: bi8xva
  text: 真实的 ALB 有主机名，还会自己对每个目标做健康检查。
which-error/task:
  source: le5a1w
  linted: 346mch
  text: |-
    # 诊断 404、502 和 503 错误

    有四个网站返回错误，原因各不相同：`menu.example/today`、`pay.example/`、`news.example/` 和 `bank.example/`。应用本身是健康的。

    **让每个 URL 都返回状态码 200 和网站的名字**，而且即使现有的 Pod 被替换，也不能再出错。根据状态码寻找线索：

    [[1]]

    当前生效的配置见 `sites.yaml`。用 `kubectl edit` 修复 Ingress 和 Service，例如 `kubectl edit ingress menu`。
which-error/steps.menu:
  source: 6emjy1
  linted: xdhr9t
  text: |-
    四个网站都在报错，Pod 却是健康的。先查 `menu.example/today`：根据状态码判断问题出在 Ingress 还是 Service，再用 `kubectl edit` 修复。

    `curl -i -H 'Host: menu.example' http://203.0.113.10/today`
which-error/steps.pay:
  source: x7v9bc
  linted: w8ypy6
  text: |-
    `pay.example` 返回的是另一种状态码。查清请求走到了哪一步，把网站恢复。

    `curl -i -H 'Host: pay.example' http://203.0.113.10/`
which-error/steps.news:
  source: tiardo
  linted: 0fixsy
  text: |-
    `news.example` 返回的是第三种状态码。查出代理缺了什么，把它修好。

    `curl -i -H 'Host: news.example' http://203.0.113.10/`
which-error/steps.bank:
  source: 9d0dd2
  linted: exq1o4
  text: |-
    `bank.example` 的错误很眼熟，原因却不同。把最后这个网站也修好。

    `curl -i -H 'Host: bank.example' http://203.0.113.10/`
which-error/checks.menu.proves:
  source: eo895d
  linted: i5jmp8
  text: 控制器返回 404，说明没有规则匹配这个主机名和路径。
which-error/checks.pay.proves:
  source: v8elct
  linted: fbe59x
  text: 502 可能是因为 Service 指向了 Pod 没有监听的端口。
which-error/checks.news.proves:
  source: a56fs1
  linted: 54onm7
  text: 503 说明匹配到了规则，但它的 Service 没有就绪的端点。
which-error/checks.bank.proves:
  source: gz9yp3
  linted: tbtehl
  text: 502 也可能是因为代理和 Pod 使用的协议不一致。
which-error/messages.other-pod.expected:
  source: 2cpum5
  linted: 2cv07p
  text: 响应来自 Deployment {site}
which-error/messages.other-pod.observed:
  source: 3gluxq
  linted: srierm
  text: 响应来自别的 Pod
which-error/messages.other-pod.happened:
  source: zd23cw
  linted: nvfbr9
  text: 响应来自 Deployment `{site}` 之外的 Pod。
which-error/messages.other-pod.next:
  source: tbz2d4
  linted: i4itsj
  text: 执行 `kubectl get pods -o wide` 和 `kubectl get endpointslices`。Service 指向的是哪个 Pod？
which-error/messages.this-pod-only.expected:
  source: wqie7w
  linted: hom5st
  text: Pod 替换之后，{site} 仍能响应
which-error/messages.this-pod-only.observed:
  source: 0ys9qj
  linted: 7nr5er
  text: 只能访问到当前这个 Pod
which-error/messages.this-pod-only.happened:
  source: 1yi9xv
  linted: uxcyph
  text: '`{site}` 起初有响应，Pod 一更换就不行了。'
which-error/messages.this-pod-only.next:
  source: pn4z2m
  linted: z5nz8e
  text: 新 Pod 的地址会变，标签也只有模板里的那些。对比 Service 的选择器和这个模板。
which-error/messages.menu.expected:
  source: ivs8zb
  linted: 8v67qy
  text: 状态码 200 和网站的名字
which-error/messages.menu.observed:
  source: 2ssuiz
  linted: e4ucc0
  text: 状态码 {status}：{text}
which-error/messages.menu.happened:
  source: as4hxc
  linted: w3a6me
  text: '`menu.example/today` 没有返回自己的页面（状态码 {status}）。'
which-error/messages.menu.next:
  source: 33d1it
  linted: 0asrz1
  text: 把请求与 `kubectl get ingress menu -o yaml` 对照。
which-error/messages.pay.expected:
  source: ivs8zb
  linted: 8v67qy
  text: 状态码 200 和网站的名字
which-error/messages.pay.observed:
  source: 2ssuiz
  linted: e4ucc0
  text: 状态码 {status}：{text}
which-error/messages.pay.happened:
  source: o2q2bk
  linted: w93ire
  text: '`pay.example` 没有返回自己的页面（状态码 {status}）。'
which-error/messages.pay.next:
  source: v2p800
  linted: y9itnf
  text: 502 表示连接 Pod 失败。自己访问一下 Service 的端点，再把它与 Pod 对照。
which-error/messages.news.expected:
  source: ivs8zb
  linted: 8v67qy
  text: 状态码 200 和网站的名字
which-error/messages.news.observed:
  source: 2ssuiz
  linted: e4ucc0
  text: 状态码 {status}：{text}
which-error/messages.news.happened:
  source: vid4vq
  linted: be266e
  text: '`news.example` 没有返回自己的页面（状态码 {status}）。'
which-error/messages.news.next:
  source: 3sou3w
  linted: 1fna13
  text: 借助 `kubectl describe ingress,service news`，一路追踪请求到 Pod。
which-error/messages.bank.expected:
  source: ivs8zb
  linted: 8v67qy
  text: 状态码 200 和网站的名字
which-error/messages.bank.observed:
  source: 2ssuiz
  linted: e4ucc0
  text: 状态码 {status}：{text}
which-error/messages.bank.happened:
  source: du07wd
  linted: 677jk8
  text: '`bank.example` 没有返回自己的页面（状态码 {status}）。'
which-error/messages.bank.next:
  source: 59qg7f
  linted: 8kpzyj
  text: 自己直接访问 Pod，再把 `kubectl get service bank -o yaml` 与正常的 Service 对比。
which-error/messages.restarted.expected:
  source: ivs8zb
  linted: 8v67qy
  text: 状态码 200 和网站的名字
which-error/messages.restarted.observed:
  source: 2ssuiz
  linted: e4ucc0
  text: 状态码 {status}：{text}
which-error/messages.restarted.happened:
  source: qq9nrb
  linted: mojuvn
  text: 重启了 `kube-system` 里的组件，站点仍然不正常。
which-error/messages.restarted.next:
  source: qfhvv1
  linted: riwdsa
  text: 控制器重启后读到的还是同样的对象，所以要到 Ingress 或 Service 里找故障。
which-error/facts.path:
  source: op272l
  linted: y79sv5
  text: '`menu` 的规则的 `pathType` 是 `Exact`，所以只匹配一个路径。'
which-error/facts.port:
  source: b4l51y
  linted: oexjct
  text: Service `pay` 把请求转发到端口 8080。
which-error/facts.selector:
  source: ecsne9
  linted: pr5vvp
  text: Service `news` 的选择器没有匹配任何 Pod。
which-error/facts.protocol:
  source: k85lsg
  linted: e2o0kq
  text: Service `bank` 让控制器用 HTTPS 访问它的 Pod。
which-error/hints.0:
  source: 8xpmf0
  linted: oi0alu
  text: 404 表示没有匹配的规则，503 表示没有端点，502 表示连接 Pod 失败。
which-error/hints.1:
  source: ck1pgd
  linted: nmivsg
  text: menu 查路径，pay 查 `targetPort`，news 查选择器，bank 查 `appProtocol`。
which-error/hints.2:
  source: 14eopw
  linted: kxey2u
  text: '把 menu 的 `pathType` 改为 `Prefix`，pay 的 `targetPort` 改为 5678，news 的选择器改为 `app: news`，bank 的 `appProtocol` 改为 `http`。'
which-error/simplified.0:
  source: fwtj3d
  linted: 3um45n
  text: 其他控制器的错误页面与此不同，状态码有时也不一样。它们的日志通常会给出更多细节。
write-the-rules/task:
  source: cht5yj
  linted: ii63et
  text: |-
    # 分别用 Ingress 和 Gateway API 发布网站

    把网店发布到 `https://shop.example`，使用 Secret `shop-tls` 中的证书。`/api` 及其子路径发给 Service `api`，其余路径都发给 `shop`，两者都使用 80 端口。访问其他主机名则返回 404。

    公司正在向 Gateway API 迁移，所以要写两遍：在 `ingress.yaml` 中写 Ingress，在 `gateway.yaml` 中写 Gateway 和 HTTPRoute。两个文件都应当能单独工作。两边的类名都是 `workbook`。

    点击“**提交配置**”，然后测试：

    [[1]]
write-the-rules/steps.ingress:
  source: 1urp2v
  linted: jzy2kq
  text: 在 `shop.example` 上发布网店：`/api` 及其下的路径发给 Service `api`，其余发给 `shop`，端口都是 80。补全 `ingress.yaml`，类名用 `workbook`，然后点击“**提交配置**”。
write-the-rules/steps.ingress-certificate:
  source: jljn6r
  linted: jegnqj
  text: |-
    路由通了，浏览器却提示证书不可信。换上网店自己的证书，它在 Secret `shop-tls` 里。

    `curl --cacert ca.crt --resolve shop.example:443:203.0.113.10 https://shop.example/api`
write-the-rules/steps.gateway, gateway-certificate:
  source: c3v3kt
  linted: 5nxs70
  text: 公司要迁移到 Gateway API。在 `gateway.yaml` 中配置同一个 HTTPS 网站，删掉 Ingress 后也要能访问。
write-the-rules/checks.ingress.title:
  source: quxote
  linted: 2m4vb3
  text: Ingress 的路由正确
write-the-rules/checks.ingress.proves:
  source: ugk00c
  linted: vqiqf6
  text: Ingress 需要指定类、主机名，以及每个后端的路径。
write-the-rules/checks.ingress-certificate.title:
  source: 7y4oiq
  linted: dmq5s3
  text: Ingress 出示了证书
write-the-rules/checks.ingress-certificate.proves:
  source: 0ra0jl
  linted: 49edbw
  text: '`spec.tls` 把主机名与存放其证书的 Secret 关联起来。'
write-the-rules/checks.gateway.title:
  source: fm0owu
  linted: 0w8sni
  text: Gateway 和 HTTPRoute 的路由正确
write-the-rules/checks.gateway.proves:
  source: uyl9mv
  linted: sq7t2l
  text: Gateway 的监听器负责开放端口，关联的路由负责选择后端。
write-the-rules/checks.gateway-certificate.title:
  source: 07h300
  linted: 2tc8mp
  text: Gateway 出示了证书
write-the-rules/checks.gateway-certificate.proves:
  source: 1l4a86
  linted: a2b5f5
  text: 在 Gateway API 中，证书配置在监听器上。
write-the-rules/messages.ingress.happened:
  source: fsl290
  linted: y257ca
  text: 通过 Ingress 访问 `{url}`，响应不对：{found}。
write-the-rules/messages.ingress.next:
  source: 1ey9li
  linted: 9glz7m
  text: 用 `kubectl describe ingress shop` 检查 `host`、`path` 和 `pathType`。
write-the-rules/messages.no-class.happened:
  source: q7fyod
  linted: 0enyvg
  text: Ingress 没有转发 `{url}`。
write-the-rules/messages.no-class.next:
  source: 53p7x6
  linted: m7ufpy
  text: '`kubectl get ingress` 没有显示地址，说明还没有控制器接受它。把它的 CLASS 列与 `kubectl get ingressclass` 的输出对比一下。'
write-the-rules/messages.ingress-certificate.expected:
  source: mmts3r
  linted: 03k7n5
  text: shop.example 的证书
write-the-rules/messages.ingress-certificate.observed:
  source: mz96e9
  linted: 725jos
  text: 证书不受信任
write-the-rules/messages.ingress-certificate.happened:
  source: e41lhs
  linted: ghtfwh
  text: Ingress 出示的证书不受客户端信任。
write-the-rules/messages.ingress-certificate.next:
  source: s9vjuw
  linted: ebj9xx
  text: 执行 `kubectl describe ingress shop`。输出中有没有为这个主机名终止 TLS 的 Secret？
write-the-rules/messages.gateway.happened:
  source: y8i4a3
  linted: go7gsb
  text: 去掉 Ingress 后，`{url}` 的响应不对：{found}。
write-the-rules/messages.gateway.next:
  source: r2b7g1
  linted: w4zrsz
  text: 执行 `kubectl describe httproute shop`。有 Gateway 接受这条路由吗？它的主机名和路径能匹配这个请求吗？然后检查 `kubectl describe gateway front` 中的端口。
write-the-rules/messages.gateway-certificate.expected:
  source: mmts3r
  linted: 03k7n5
  text: shop.example 的证书
write-the-rules/messages.gateway-certificate.observed:
  source: nikitj
  linted: 5mp2xo
  text: 没有证书，或者证书不受信任
write-the-rules/messages.gateway-certificate.happened:
  source: gyoby2
  linted: rlqx2r
  text: Gateway 没有为 `shop.example` 出示可信的证书。
write-the-rules/messages.gateway-certificate.next:
  source: dc7cs0
  linted: 69g46h
  text: 查看 `kubectl describe gateway front` 中的监听器及其状态条件。443 端口由哪个监听器负责，用的是哪个 Secret？
write-the-rules/phrases.error:
  source: kzv7ra
  linted: iajms4
  text: 错误（{status}）
write-the-rules/hints.0:
  source: o1wq3i
  linted: kstb9k
  text: Ingress 把所有配置放在一个对象里。在 Gateway API 中，端口和证书写在 Gateway 里，主机名和路径写在 HTTPRoute 里。
write-the-rules/hints.1:
  source: ekunde
  linted: x9zctd
  text: 给 Ingress 加上 `ingressClassName`、`tls`、`host` 和第二条路径。给 Gateway 配一个 443 端口的 HTTPS 监听器。给路由加上 `parentRefs`、`hostnames` 和第二条规则。
write-the-rules/hints.2:
  source: mjsoeo
  linted: ux8eja
  text: '路由需要 `parentRefs: [{ name: front }]`、`hostnames: [shop.example]`，以及一条指向 `api`、带 `matches: [{ path: { type: PathPrefix, value: /api } }]` 的规则。'
write-the-rules/simplified.0:
  source: uuq46c
  linted: huvit0
  text: 两个 Service 的后端是同一个 Pod。
write-the-rules/simplified.1:
  source: kc5tdz
  linted: d2d63t
  text: 控制器给所有 Gateway 分配同一个地址。
quiz.no-controller.stem:
  source: hvra4v
  linted: rdaxna
  text: 在一个没装任何附加组件的新集群里，你创建了 Deployment、Service 和 Ingress。这个 Ingress 会怎样？
quiz.no-controller.options.refused:
  source: h05j6c
  linted: 49rmst
  text: 被 API 服务器拒绝
quiz.no-controller.options.nothing:
  source: pw9s93
  linted: 4yjv5v
  text: 保存成功，但没有地址
quiz.no-controller.options.reached:
  source: xda9f2
  linted: y5x02u
  text: 正常生效，应用可以访问
quiz.no-controller.explanations.refused:
  source: tzurj9
  linted: 6ojz7h
  text: Ingress 是内置的资源类型，API 服务器不会检查是否安装了控制器。
quiz.no-controller.explanations.nothing:
  source: f2e2j7
  linted: ucduv1
  text: Ingress 只描述规则。没有控制器，`ADDRESS` 就一直为空，流量也不会被路由。
quiz.no-controller.explanations.reached:
  source: vpfi33
  linted: ycxbp2
  text: 这需要控制器及其代理，而 Kubernetes 并不自带。
quiz.node-port.stem:
  source: rahz3d
  linted: swclvt
  text: 某个 Service 的节点端口是 30080，集群里没有 Ingress。你的机器能连通各节点。执行 `curl http://worker-1:30080/` 会怎样？
quiz.node-port.options.reached:
  source: mp4iv4
  linted: 2cuy9u
  text: 返回应用的页面
quiz.node-port.options.refused:
  source: 6vhpz4
  linted: jcj0zr
  text: 因为缺少 Ingress 而失败
quiz.node-port.options.redirected:
  source: 0tspig
  linted: mvgrn4
  text: 被重定向到 80 端口
quiz.node-port.explanations.reached:
  source: nsmijw
  linted: wy69gc
  text: 每个节点上的 kube-proxy 规则都会把该端口的流量转发给 Pod，与 Ingress 无关。
quiz.node-port.explanations.refused:
  source: pq5ff4
  linted: flh3jb
  text: 节点端口不是由 Ingress 开放的，也不依赖 Ingress。
quiz.node-port.explanations.redirected:
  source: hsgqn1
  linted: m9miuh
  text: 重定向是一种 HTTP 响应，而节点只改写数据包。
quiz.no-class.stem:
  source: xy8ff1
  linted: k4z3ri
  text: 集群里有两个 Ingress 控制器，各自只处理自己的类，两个类都不是默认类。没有指定类的 Ingress 由哪个控制器实现？
quiz.no-class.options.nobody:
  source: w48rmz
  linted: 2boyvh
  text: 两个都不管
quiz.no-class.options.both:
  source: pocmcr
  linted: e2s247
  text: 两个轮流处理
quiz.no-class.options.older:
  source: 1kf5su
  linted: pqi5bo
  text: 先安装的那个
quiz.no-class.explanations.nobody:
  source: n1uz60
  linted: k95ltu
  text: 每个控制器都只认自己的类。要么在 Ingress 中指定类，要么把某个类标为默认类。
quiz.no-class.explanations.both:
  source: au12du
  linted: cwgrc3
  text: 类正是为了避免这种情况而设的。两个控制器在这个 Ingress 里都找不到自己的类。
quiz.no-class.explanations.older:
  source: oe6cbd
  linted: 729q49
  text: 这与安装的先后无关，因为每个控制器都是按类挑选 Ingress 的。
quiz.cluster-ip.stem:
  source: p215uh
  linted: 4528fc
  text: 某个 Ingress 控制器运行在集群内，以 Pod 为目标。后端 Service 可用的类型中，最简单的是哪种？
quiz.cluster-ip.options.node-port:
  source: prbpz5
  linted: vd79yh
  text: NodePort，这样代理才能访问它
quiz.cluster-ip.options.balancer:
  source: ui8vb7
  linted: boo6pc
  text: LoadBalancer，让它有自己的地址
quiz.cluster-ip.options.works:
  source: nz75dc
  linted: nh52rg
  text: ClusterIP，不提供外部访问
quiz.cluster-ip.explanations.node-port:
  source: r5qefn
  linted: ylh9fw
  text: 只有负载均衡器以节点为目标时，才需要节点端口。
quiz.cluster-ip.explanations.balancer:
  source: rro6wm
  linted: nb4cnu
  text: 只有控制器需要外部地址，它的所有后端共用这个地址。
quiz.cluster-ip.explanations.works:
  source: 5ahll5
  linted: d23uo2
  text: 这就够了，因为控制器通过 Service 找到 Pod，然后直接连接它们。
quiz.prefix.stem:
  source: aha662
  linted: mbvsat
  text: 某个 Ingress 有两条 `Prefix` 规则：`/foo` 指向 Service `foo`，`/` 指向 `rest`。访问 `{path}` 的请求会发到哪里？
quiz.prefix.options.foo:
  source: 5d5xbz
  linted: 5hpj2n
  text: foo
quiz.prefix.options.rest:
  source: edakzc
  linted: rzdsvc
  text: rest
quiz.prefix.options.nobody:
  source: 80xewm
  linted: njg5ya
  text: 哪里都不去，返回 404
quiz.prefix.explanations.foo:
  source: 6euq2l
  linted: qnui6l
  text: '`foo` 接收 `/foo` 及其子路径。第一段必须完整匹配，大小写也要一致。'
quiz.prefix.explanations.rest:
  source: aiuzta
  linted: biu3ky
  text: 只要第一段不恰好是 `foo`，路径就只能匹配 `/`，因此都由 `rest` 接收。
quiz.prefix.explanations.nobody:
  source: 3tzuqa
  linted: h30m6z
  text: 前缀 `/` 匹配所有路径，所以两条规则总有一条适用。
quiz.star.stem:
  source: gs3nkg
  linted: 3sbfhe
  text: 某个 Ingress 只有一条规则，主机名是 `*.site.example`。访问 `a.b.site.example` 的请求会怎样？
quiz.star.options.partners:
  source: d1g2k9
  linted: mnuunf
  text: 到达这条规则的后端
quiz.star.options.nobody:
  source: 0lkkq5
  linted: qgu7he
  text: 得到 404 响应
quiz.star.options.first-label:
  source: dx8y81
  linted: 53ar0v
  text: 按 `b.site.example` 转发
quiz.star.explanations.partners:
  source: ridtg9
  linted: bmsykc
  text: 在 Ingress 中，通配符只匹配域名中的一段，而这个域名在对应位置有两段。换成 HTTPRoute 则能匹配。
quiz.star.explanations.nobody:
  source: e8053g
  linted: uorzsx
  text: 通配符恰好匹配域名中的一段，所以没有规则匹配这个主机名。
quiz.star.explanations.first-label:
  source: q0acxl
  linted: dsls9a
  text: 控制器不会为了匹配而截短主机名。
quiz.status.stem:
  source: chreq7
  linted: npo5ho
  text: Ingress 后面的应用无法访问了，原因是：{fault}。本书的控制器会返回哪个状态码？
quiz.status.explanations.right:
  source: h6jskm
  linted: mcv3p9
  text: 404 表示没有匹配的规则，503 表示没有就绪的端点，502 表示连接 Pod 失败。
quiz.status.explanations.wrong:
  source: snr6rc
  linted: dtafak
  text: 沿着规则、Service、Pod 的顺序跟踪请求，找出失败的那一步。
quiz.status.explanations.ingress-l7/error-is-an-error:
  source: 54vxmh
  linted: jujvp3
  text: 状态码取决于请求停在哪一步。先看有没有规则，再看有没有就绪的 Pod。
quiz.forged.stem:
  source: a4a006
  linted: ly8lcd
  text: '应用前面只有你的一层代理，它收到了 `X-Forwarded-For: 10.0.0.1, 198.51.100.7`。应用该把哪个地址当作客户端的地址？'
quiz.forged.options.first:
  source: g1gxca
  linted: oenbt3
  text: 第一个，它是最初的发送方
quiz.forged.options.sender:
  source: c6gg0s
  linted: kbdzk0
  text: 都不用，只看数据包的源地址
quiz.forged.options.last:
  source: oz8efk
  linted: dx8isc
  text: 最后一个，它是你的代理追加的
quiz.forged.explanations.first:
  source: cimhyy
  linted: ay0e55
  text: 客户端可以在这个请求头里填任意值，而代理会把这个值留在最前面。
quiz.forged.explanations.sender:
  source: 5ev2qa
  linted: 582j5n
  text: 数据包的源地址始终是代理，无法用来区分客户端。
quiz.forged.explanations.last:
  source: h80q36
  linted: s0l1xg
  text: 代理追加的是实际连过来的地址，所以这一项由不得客户端选。
quiz.sender.stem:
  source: erxece
  linted: frk0p9
  text: 客户端通过集群内的 Ingress 控制器请求一个页面。到达 Pod 的数据包，源地址是谁的？
quiz.sender.options.proxy:
  source: ibfpx6
  linted: clvc94
  text: 控制器的
quiz.sender.options.visitor:
  source: n1lr51
  linted: qwjqz2
  text: 客户端的
quiz.sender.options.service:
  source: w27ajg
  linted: ct2i9g
  text: Service 的
quiz.sender.explanations.proxy:
  source: 3o92fq
  linted: kojazr
  text: 控制器的代理接受客户端的连接，再自己建一条到 Pod 的连接。
quiz.sender.explanations.visitor:
  source: trels7
  linted: hxvz0r
  text: 客户端的连接到代理就结束了，所以它的地址只能通过请求头传过来。
quiz.sender.explanations.service:
  source: 8x13xs
  linted: r9qv7v
  text: Service 的地址是供客户端访问的目的地址。代理发包用的是自己所在 Pod 的地址。
quiz.groups.stem:
  source: s2vl8k
  linted: h6nlt9
  text: 某个使用 AWS 负载均衡器的 Ingress 有 {paths} 条路径，指向 {services} 个 Service，每个 Service 有一个端口。控制器会创建多少个目标组？
quiz.groups.explanations.right:
  source: vitgrd
  linted: lj5qt4
  text: 每个 Service 端口对应一个目标组，指向它的所有路径共用这个目标组。
quiz.groups.explanations.wrong:
  source: jnvxb2
  linted: lgc10s
  text: 一个目标组列出的是一个 Service 端口的目标。数一数有几个这样的端口。
quiz.groups.explanations.ingress-l7/group-per-path:
  source: u6kth3
  linted: 8wmzu3
  text: 这是规则的数量。多条规则可以指向同一个目标组。
quiz.listeners.stem:
  source: u9hhte
  linted: ufptxw
  text: 某个 AWS 负载均衡器的 Ingress 有五条路径，`listen-ports` 注解指定了 80 和 443 两个端口。不算默认规则，控制器会创建多少条规则？
quiz.listeners.explanations.right:
  source: 4brrou
  linted: qbfkwg
  text: 每个端口对应一个监听器，每个监听器上每条路径各有一条规则。
quiz.listeners.explanations.wrong:
  source: 92ee8o
  linted: w9aprx
  text: 每个端口对应一个监听器。先数一个监听器需要几条规则。
quiz.listeners.explanations.ingress-l7/rule-stands-alone:
  source: f7x9wx
  linted: npmb2c
  text: 这只够一个端口用。规则属于监听器，而每个端口都有自己的监听器。
quiz.missing-service.stem:
  source: zcdyhn
  linted: q7icz1
  text: HTTPRoute 引用了一个不存在的 Service。这个错误会如何表现出来？
quiz.missing-service.options.refused:
  source: a9prmk
  linted: u2t5wa
  text: '`kubectl apply` 拒绝这条路由'
quiz.missing-service.options.told:
  source: 91as2j
  linted: nrz58z
  text: 路由的状态中会报告错误
quiz.missing-service.options.other:
  source: t4sui0
  linted: f4rs9j
  text: 请求转而匹配下一条规则
quiz.missing-service.explanations.refused:
  source: dwlaae
  linted: jxekvu
  text: API 服务器不检查这个引用，因为 Service 可能稍后才创建。
quiz.missing-service.explanations.told:
  source: o4kz90
  linted: f4b5h4
  text: ResolvedRefs 状态条件为 False，原因是 BackendNotFound，匹配的请求会得到 500。
quiz.missing-service.explanations.other:
  source: fgjz6p
  linted: cy4eaf
  text: 这条规则仍然匹配，所以请求会直接失败，不会再尝试别的规则。
quiz.protocol.stem:
  source: 1rf2fw
  linted: jbwjcj
  text: 某个数据库在 TCP 之上使用自己的协议。有了 Ingress，就能从集群外使用它吗？
quiz.protocol.options.works:
  source: rwkmrd
  linted: 9v0q6f
  text: 能，通过 80 端口
quiz.protocol.options.fails:
  source: vgdivb
  linted: 0i1g1y
  text: 不能，两个端口都不行
quiz.protocol.options.with-tls:
  source: i8z0qe
  linted: 79apqr
  text: 能，通过 443 端口
quiz.protocol.explanations.works:
  source: 6kpp7h
  linted: 57tfbq
  text: 代理在这个端口上等的是 HTTP 请求，无法路由别的内容。
quiz.protocol.explanations.fails:
  source: m07t07
  linted: x8be8p
  text: Ingress 只支持 HTTP 和 HTTPS。应改用 LoadBalancer Service 或 Gateway API 的 TCPRoute。
quiz.protocol.explanations.with-tls:
  source: 2quxdk
  linted: gbcvfk
  text: 终止 TLS 之后，代理等的仍然是 HTTP 请求，而数据库客户端根本不会发。
quiz.state.stem:
  source: j1pfvi
  linted: lafj9v
  text: 现有的 Ingress 工作正常，现在你想按请求头匹配请求。Ingress API 今后会怎样？
quiz.state.options.removed:
  source: tnsm7g
  linted: 3nbjwr
  text: 将无法使用，所以必须迁移
quiz.state.options.growing:
  source: qz7rin
  linted: zu1m38
  text: 会在以后的版本中增加这个字段
quiz.state.options.frozen:
  source: djfbht
  linted: ak18tc
  text: 可以继续使用，但不会有这个功能
quiz.state.explanations.removed:
  source: xvylgz
  linted: hy03cy
  text: Ingress 已经稳定，项目也没有移除它的计划。现有的规则可以保留。
quiz.state.explanations.growing:
  source: e9u7f8
  linted: 3p6cws
  text: 这个 API 已经冻结。请求头匹配等新功能都加在 Gateway API 中。
quiz.state.explanations.frozen:
  source: 5gpuy2
  linted: qtwpel
  text: Ingress 是稳定的，但已经冻结。要匹配请求头，可以用 HTTPRoute 或控制器的注解。
quiz.retired.stem:
  source: 698fwa
  linted: 0g81vg
  text: 你的集群使用 ingress-nginx，这个控制器的项目已经停止维护。如果继续升级 Kubernetes，你的网站会怎样？
quiz.retired.options.default:
  source: ibf2sr
  linted: 98qq58
  text: 由内置的控制器接管
quiz.retired.options.retired:
  source: qo4ifr
  linted: vapubc
  text: 依赖一个不再有修复的代理
quiz.retired.options.renamed:
  source: i0v05h
  linted: udbhtv
  text: 被转换成 Gateway API
quiz.retired.explanations.default:
  source: h4lcq2
  linted: w0qfni
  text: Kubernetes 不自带 Ingress 控制器，你得另选一个自己安装。
quiz.retired.explanations.retired:
  source: 7d7xno
  linted: dsmcak
  text: 控制器是独立发版的附加组件。它会继续运行，但不再有安全修复。
quiz.retired.explanations.renamed:
  source: wsfn5f
  linted: udfz1m
  text: Gateway API 是一组资源类型。路由要你自己写，控制器也要你自己装。
quiz.alb.stem:
  source: t1pbv8
  linted: gl98cn
  text: 在 AWS 上，你的 LoadBalancer Service 都能获得地址，但类为 `alb` 的 Ingress 既没有地址，也没有任何事件。缺了什么？
quiz.alb.options.aws-controller:
  source: kx39bx
  linted: lzs9s9
  text: 监听这个类的控制器
quiz.alb.options.alb-controller:
  source: qgoaph
  linted: krkyzj
  text: 需要你事先创建的目标组
quiz.alb.options.cloud-manager:
  source: p9yx0z
  linted: t904id
  text: 运行中的 cloud-controller-manager
quiz.alb.explanations.aws-controller:
  source: f3pu4x
  linted: rytieo
  text: 没有事件，说明还没有组件读取过这个 Ingress。需要安装 AWS Load Balancer Controller。
quiz.alb.explanations.alb-controller:
  source: mywi33
  linted: neraac
  text: 目标组由控制器自己创建，创建不了就会报告事件。
quiz.alb.explanations.cloud-manager:
  source: 6yatrl
  linted: iqw804
  text: 这个组件负责节点、路由和 Service，但不读取 Ingress。
quiz.weights.stem:
  source: tjsean
  linted: s2049d
  text: 某条 HTTPRoute 规则中，`old` 的权重是 3，`new` 的权重是 1。`old` 有一个 Pod，`new` 有三个。`new` 会分到多少请求？
quiz.weights.options.half:
  source: fcyezy
  linted: muuqnc
  text: 一半
quiz.weights.options.quarter:
  source: 7gbffl
  linted: iyvap8
  text: 四分之一
quiz.weights.options.percent:
  source: 2vvm8u
  linted: zp915o
  text: 百分之一
quiz.weights.explanations.half:
  source: h8qiy2
  linted: om834r
  text: 权重针对的是 Service。Pod 的数量只影响 Service 分到的请求在内部如何分配。
quiz.weights.explanations.quarter:
  source: 4sprgt
  linted: 02s9de
  text: 后端分到的比例等于它的权重除以权重之和，这里是 1/4。
quiz.weights.explanations.percent:
  source: 71dzix
  linted: myuox0
  text: 权重是比例，总和不必等于 100，所以这里的 1 表示四份中的一份。
quiz.certificate.stem:
  source: r77czc
  linted: 5thvss
  text: 某个 Ingress 按路径把 HTTPS 请求路由到两个 Service。哪个组件需要私钥？
quiz.certificate.options.pods:
  source: mrjuy3
  linted: ihcc2h
  text: 两个 Service 的 Pod
quiz.certificate.options.client:
  source: 6ehb23
  linted: zv1lmi
  text: 每位访客的浏览器
quiz.certificate.options.proxy:
  source: c6bd0w
  linted: sucn7y
  text: 控制器的代理
quiz.certificate.explanations.pods:
  source: uvo5vc
  linted: ts7a9y
  text: 代理已经解密了请求，通常以明文 HTTP 转发给这些 Pod。
quiz.certificate.explanations.client:
  source: wgkwk7
  linted: r6n0ko
  text: 浏览器只需要它所信任的 CA 的证书。私钥始终留在服务器上。
quiz.certificate.explanations.proxy:
  source: ha44jw
  linted: 57e5w4
  text: 路径是加密的，所以代理必须先终止 TLS，才能选择 Service。
quiz.wrong-port.stem:
  source: mrx136
  linted: l3tfrk
  text: |-
    Service `wiki` 设置了 `port: 80` 和 `targetPort: 5678`，在集群内访问正常。通过下面这条 Ingress 规则请求 `/help` 却失败了。错在哪里？

    ```yaml
    - path: /
      pathType: Prefix
      backend:
        service:
          name: wiki
          port:
            number: 5678
    ```
quiz.wrong-port.options.path:
  source: evav69
  linted: 5wte0o
  text: 路径应为 `/help`
quiz.wrong-port.options.port:
  source: mn75j4
  linted: 2tme74
  text: 端口号必须是 80
quiz.wrong-port.options.type:
  source: r9of6k
  linted: v6xgvj
  text: 缺少节点端口
quiz.wrong-port.explanations.path:
  source: 39a6ve
  linted: 0m1iyc
  text: 前缀 `/` 匹配所有路径，所以这条规则对该请求是生效的。
quiz.wrong-port.explanations.port:
  source: urkwxi
  linted: 6980l0
  text: 后端要写 Service 的端口。控制器虽然直连 Pod，但 Pod 的端口是据此查出来的。
quiz.wrong-port.explanations.type:
  source: xn7yqn
  linted: 001pys
  text: 集群内的控制器能直接访问 Pod，用 ClusterIP 类型的 Service 就够了。
quiz.header-without-sni.stem:
  source: 6hx0vk
  linted: 44waxh
  text: |-
    浏览器打开 `https://docs.example` 没有任何警告。用下面的命令测试同一个代理，为什么会报证书错误？

    ```sh
    curl -H 'Host: docs.example' https://203.0.113.10/
    ```
quiz.header-without-sni.options.sni:
  source: qi70or
  linted: 0xd26k
  text: TLS 用的是 URL 里的名字
quiz.header-without-sni.options.key:
  source: ert2mf
  linted: 5p8o77
  text: 没有给 curl 提供私钥
quiz.header-without-sni.options.pod:
  source: 4fhhcl
  linted: cvs1t5
  text: Pod 没有证书
quiz.header-without-sni.explanations.sni:
  source: evx39s
  linted: 52vz99
  text: 发送请求头之前，证书就已经选定并校验了。把域名写进 URL，再配合 `--resolve`。
quiz.header-without-sni.explanations.key:
  source: 3815kw
  linted: 0ciqgt
  text: 私钥只留在代理上，客户端校验证书用不到它。
quiz.header-without-sni.explanations.pod:
  source: awxe7j
  linted: 5g8538
  text: TLS 在代理上终止，不论对浏览器还是 curl，Pod 都不参与。
quiz.redirect-loop.stem:
  source: 5oil0y
  linted: jtdkpz
  text: |-
    Gateway `edge` 有 HTTP 和 HTTPS 两个监听器。加上这条路由后，浏览器提示重定向次数过多。少了什么？

    ```yaml
    spec:
      parentRefs:
        - name: edge
      rules:
        - filters:
            - type: RequestRedirect
              requestRedirect:
                scheme: https
    ```
quiz.redirect-loop.options.backend:
  source: bzc5xh
  linted: i5p10d
  text: 规则中的 `backendRefs`
quiz.redirect-loop.options.allowed:
  source: 10y9wc
  linted: 21wfao
  text: Gateway 上的 `allowedRoutes`
quiz.redirect-loop.options.section:
  source: 2xam8i
  linted: 74z4n3
  text: 父级引用中的 `sectionName`
quiz.redirect-loop.explanations.backend:
  source: aik8wp
  linted: h5wf8g
  text: 重定向由代理自己返回，所以带这种过滤器的规则不能有后端。
quiz.redirect-loop.explanations.allowed:
  source: qmnfl5
  linted: 5armny
  text: 既然发生了重定向，路由就已经关联上了。被拒绝的路由不起任何作用。
quiz.redirect-loop.explanations.section:
  source: c7riy2
  linted: hdcr2n
  text: 不写它，路由就会关联到两个监听器，把 HTTPS 请求再次重定向到 HTTPS。
quiz.listener-hostname.stem:
  source: 7w41cg
  linted: zu43y3
  text: |-
    博客团队在命名空间 `blog` 中为 `news.example` 加了一条路由。Service 一切正常，请求却得到 404。只有下面这个监听器接受其他命名空间的路由。错在哪里？

    ```yaml
    - name: blog-http
      port: 80
      protocol: HTTP
      hostname: blog.example
      allowedRoutes:
        namespaces:
          from: Selector
          selector:
            matchLabels: { kubernetes.io/metadata.name: blog }
    ```
quiz.listener-hostname.options.service:
  source: sdwfb1
  linted: 60pj67
  text: 一个监听器只能接受一条路由
quiz.listener-hostname.options.host:
  source: 77vmfr
  linted: gw09lp
  text: 这个监听器属于另一个站点
quiz.listener-hostname.options.namespace:
  source: l9lg21
  linted: k2h8h0
  text: 命名空间还没有打上标签
quiz.listener-hostname.explanations.service:
  source: wlshp0
  linted: 0gmaqb
  text: 只要命名空间和主机名都符合要求，一个监听器上挂多少条路由都可以。
quiz.listener-hostname.explanations.host:
  source: gdhkri
  linted: yzzbz9
  text: 路由的主机名要与监听器的对得上，才能挂接。Gateway 的管理者得为新站点再加一个监听器。
quiz.listener-hostname.explanations.namespace:
  source: q6czyg
  linted: h881dx
  text: API 服务器会给每个命名空间打上这个标签，所以选择器能匹配 `blog`。
quiz.backend-elsewhere.stem:
  source: 8t53l3
  linted: j3k7jz
  text: |-
    `default` 中的一条路由引用了 Service `blog`，该 Service 在命名空间 `blog` 中工作正常。请求却得到 500，路由的状态如下。错在哪里？

    ```text
    Reason:   Accepted
    Status:   True
    Type:     Accepted
    Reason:   BackendNotFound
    Status:   False
    Type:     ResolvedRefs
    ```
quiz.backend-elsewhere.options.listener:
  source: fxk5g4
  linted: xth1zf
  text: Gateway 没有监听器接受这条路由
quiz.backend-elsewhere.options.ready:
  source: 0olbii
  linted: 6c7n8n
  text: Service 没有就绪的 Pod
quiz.backend-elsewhere.options.namespace:
  source: wpv2xf
  linted: sr8cq5
  text: 路由放错了命名空间
quiz.backend-elsewhere.explanations.listener:
  source: zm3obz
  linted: qw4wvv
  text: '`Accepted` 为 `True`，说明 Gateway 接受了它。路由被拒绝的话，得到的会是 404。'
quiz.backend-elsewhere.explanations.ready:
  source: k1uhqn
  linted: gxd9v9
  text: 那样的话控制器能找到 Service，代理会返回 503。
quiz.backend-elsewhere.explanations.namespace:
  source: tjo2if
  linted: qya82i
  text: 路由在自己所在的命名空间里查找 Service，而 `default` 里没有这个名字的 Service。
quiz.bad-gateway.stem:
  source: 0eobjr
  linted: sn9d47
  text: |-
    wiki 监听 5678 端口，它的日志里没有任何请求。哪里错了？

    ```text
    $ curl -s -o /dev/null -w '%{http_code}' -H 'Host: wiki.example' 203.0.113.10
    502
    $ kubectl get endpointslices
    NAME         ADDRESSTYPE   PORTS   ENDPOINTS    AGE
    wiki-x7k2p   IPv4          80      10.244.0.3   2m
    ```
quiz.bad-gateway.options.selector:
  source: r0vmwt
  linted: 6z46fi
  text: Service 的 `selector`
quiz.bad-gateway.options.target:
  source: xonry5
  linted: oq1ivw
  text: Service 的 `targetPort`
quiz.bad-gateway.options.rule:
  source: d9t1a8
  linted: qdh7mr
  text: Ingress 规则中的主机名
quiz.bad-gateway.explanations.selector:
  source: can2si
  linted: 0pkxaj
  text: EndpointSlice 里有端点，说明选择器匹配到了 Pod。没有端点的话，状态码会是 503。
quiz.bad-gateway.explanations.target:
  source: vtrav2
  linted: dlogif
  text: 代理连接的是 EndpointSlice 中的 80 端口，那里没有进程监听。连接失败就返回 502。
quiz.bad-gateway.explanations.rule:
  source: r3l0oi
  linted: 5xcfea
  text: 没有规则匹配的请求会得到 404，而这个请求已经走到了连接 Pod 这一步。
quiz.before-dns.stem:
  source: cytqmc
  linted: c5u4fq
  text: '`{site}.example` 还没有 DNS 记录。请通过 Gateway 发送 HTTP 请求，显示它的页面。'
quiz.before-dns.explanations.right:
  source: rvdjwd
  linted: xgvvbg
  text: 地址只负责把请求送到代理，代理再按 `Host` 请求头选择路由。
quiz.before-dns.explanations.wrong:
  source: 9arjlu
  linted: o5ktag
  text: 请求既要发往 Gateway 的地址，又要告诉代理访问的是哪个站点。
quiz.why-500.stem:
  source: hc9hze
  linted: zctkgu
  text: HTTPRoute `{route}` 提交时没有报错，请求却到不了 Pod。请显示控制器报告的原因。
quiz.why-500.explanations.right:
  source: 7w0rjx
  linted: ge3ghe
  text: Service `{route}-v1` 不存在，所以状态条件 `ResolvedRefs` 不成立。API 服务器不检查这类引用。
quiz.why-500.explanations.wrong:
  source: ka5he8
  linted: 8vmqjt
  text: 控制器把状态条件写在出问题的对象里，普通的列表不显示它们。
quiz.paths-below.stem:
  source: 5ojxlp
  linted: 86l6ft
  text: '`/{path}` 能访问，它的下级页面却不行。请把它连同所有下级页面一起发布，不要公开其他路径。'
quiz.paths-below.explanations.right:
  source: sq6ddc
  linted: ndxur1
  text: '`PathPrefix` 匹配一个路径及其所有下级路径。`/admin` 仍不匹配任何规则，所以代理返回 404。'
quiz.paths-below.explanations.wrong:
  source: kh4bjv
  linted: lymbzx
  text: 规则要匹配 `/{path}` 及其所有下级路径，此外都不匹配。代理是怎样拿请求和 `value` 比较的？
quiz.paths-below.explanations.other-paths:
  source: 5vtehc
  linted: ndo0fl
  text: 这条路由还开放了 `/{path}` 及其下级路径以外的路径，而那些路径不该开放。
misconceptions.first-rule-wins.belief:
  source: 425op5
  linted: j3k84l
  text: 请求由第一条匹配的规则处理。
misconceptions.first-rule-wins.truth:
  source: 9jd7oo
  linted: crg39x
  text: 能匹配的路径中最长的优先，与顺序无关。
misconceptions.prefix-is-text.belief:
  source: sjh6ci
  linted: d1919b
  text: 前缀 /foo 匹配所有以这几个字符开头的路径。
misconceptions.prefix-is-text.truth:
  source: u487zm
  linted: dbs0mu
  text: 它按完整的路径段匹配：能匹配 /foo 和 /foo/bar，但不匹配 /foobar。
misconceptions.star-is-everything.belief:
  source: b9wilv
  linted: vnu4f0
  text: '*.example.com 匹配所有以此结尾的域名。'
misconceptions.star-is-everything.truth:
  source: 3q4ax6
  linted: k0qx7e
  text: 在 Ingress 中，通配符恰好匹配域名中的一段。
misconceptions.group-per-path.belief:
  source: 85p8gt
  linted: r485q2
  text: 每条路径都有自己的目标组。
misconceptions.group-per-path.truth:
  source: jmirh6
  linted: p2kjws
  text: 指向同一个 Service 端口的路径共用一个目标组。
misconceptions.rule-stands-alone.belief:
  source: bljbnv
  linted: f4qchr
  text: 负载均衡器的规则只有一份，所有端口共用。
misconceptions.rule-stands-alone.truth:
  source: 2emx12
  linted: fwz57i
  text: 规则属于监听器，所以每个监听器各有一套。
misconceptions.one-connection.belief:
  source: c70rca
  linted: 87t8jw
  text: 客户端的连接穿过代理，直达 Pod。
misconceptions.one-connection.truth:
  source: 3d5i9u
  linted: wecbo4
  text: 七层代理接受客户端的连接，再另建一条连接。
misconceptions.always-node-port.belief:
  source: b796qk
  linted: b5xau6
  text: Ingress 后面的 Service 必须是 NodePort 类型。
misconceptions.always-node-port.truth:
  source: kgr8al
  linted: baor7w
  text: 只有以节点为目标时才是这样。以 Pod 为目标时，ClusterIP 就够了。
misconceptions.opens-node-ports.belief:
  source: 71d4rn
  linted: fakipv
  text: 有了 Ingress，才能从外部访问节点端口。
misconceptions.opens-node-ports.truth:
  source: y2t5ff
  linted: jfzhfj
  text: 只要能访问节点，就能访问节点端口，与有没有 Ingress 无关。
misconceptions.header-is-the-visitor.belief:
  source: obrcl8
  linted: ughjor
  text: X-Forwarded-For 能可靠地标识客户端。
misconceptions.header-is-the-visitor.truth:
  source: ebr8v0
  linted: 5ulgal
  text: 客户端可以发送任意值。只能相信你自己的代理添加的项。
misconceptions.object-is-enough.belief:
  source: ie5egr
  linted: s5blrr
  text: 创建了 Ingress，应用就能访问了。
misconceptions.object-is-enough.truth:
  source: pbf9qf
  linted: 4o5c43
  text: Ingress 只描述规则，必须由控制器来实现。
misconceptions.any-protocol.belief:
  source: xks37o
  linted: qch6kc
  text: Ingress 可以暴露数据库。
misconceptions.any-protocol.truth:
  source: ng0zf6
  linted: sa7u4p
  text: Ingress 支持的是 HTTP 和 HTTPS。其他协议需要 LoadBalancer Service，或者 TCPRoute、UDPRoute。
misconceptions.restart-the-proxy.belief:
  source: 62nfsr
  linted: iyyy3p
  text: 重启控制器就能消除它返回的错误。
misconceptions.restart-the-proxy.truth:
  source: kd4sgl
  linted: rrm5jz
  text: 重启后它读到的还是同样的对象。应根据状态码找出有问题的那个。
misconceptions.error-is-an-error.belief:
  source: n7blk4
  linted: 9lvuv3
  text: 404、502 和 503 表示的是同一种故障。
misconceptions.error-is-an-error.truth:
  source: h6jskm
  linted: mcv3p9
  text: 404 表示没有匹配的规则，503 表示没有就绪的端点，502 表示连接 Pod 失败。
quiz.status.facts.fault:
  source: xnz1ip
  linted: u908zy
  text: 没有就绪的 Pod
quiz.status.variants.0.facts.fault:
  source: 7mgn4n
  linted: d8ndrm
  text: Service 指向了程序没有监听的端口
quiz.status.variants.1.facts.fault:
  source: q0kiql
  linted: k5kfnt
  text: 没有规则包含这个主机名
