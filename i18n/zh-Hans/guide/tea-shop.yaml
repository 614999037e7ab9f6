meta.description:
  source: f9383r
  linted: av2tmu
  text: 茶叶店的程序、配置和版本，如何真正运行它，以及实验如何检查它的健康状态。
(top):
  source: 81541s
  linted: 55r13v
  text: |-
    # 茶叶店

    茶叶店是一个没有依赖的小型 Node.js 应用，位于 `labs/project/app`。模拟器中有它的模型，即镜像 `workbook.example/tea-shop`。

    [[1]]
programs:
  source: kus5ea
  linted: 2luicw
  text: |-
    ## 程序

    容器的第一个参数决定运行哪个程序。

    | 程序 | 作用 | 收到 SIGTERM 时 |
    | --- | --- | --- |
    | `web` | 提供页面，并把订单转给 `api`。页面会显示缺少什么。 | 停止监听并退出 |
    | `api` | 把订单存入 PostgreSQL，并把收据放入 Redis 队列。它启动较慢，启动完成后才开始监听。 | 停止监听并退出 |
    | `worker` | 从队列中取出收据并发送，发送就是写一行日志。如果它在此之前被杀死，收据就会丢失。 | 发完手上的收据再退出 |
    | `report` | 汇总订单后退出。它没有设置超时，因此接收方卡住时，它也会卡住。 | 失败 |
    | `migrate` | 添加 `api` 2.0 所需的列后退出。可以放心重复运行。 | 失败 |

    如果 `orders` 表不存在，茶叶店会新建一张空表。如果 Redis 出现故障，`api` 仍会接受订单，只是该订单不会有收据。

    | 标签 | 版本 |
    | --- | --- |
    | `1.0` | 绿色页面。`api` 启动需要 10 秒。 |
    | `1.1` | 棕色页面，增加了第四种茶。从这个版本起，`api` 启动需要 30 秒。 |
    | `1.2` | 始终无法就绪 |
    | `1.3` | 每秒泄漏 1 MiB 内存 |
    | `1.4` | 能通过探针，但不接受订单 |
    | `2.0` | 紫色页面，提供礼品包装，需要先执行迁移 |
settings:
  source: hkhbun
  linted: xyqwee
  text: |-
    ## 设置

    每项设置都是一个环境变量。也可以用 `NAME_FILE` 指定一个存放该值的文件。茶叶店每次使用时都会读取这个文件，因此挂载的 Secret 中的密码更新后无需重启。

    | 变量 | 使用者 | 默认值 |
    | --- | --- | --- |
    | `API_URL`，如 `http://api` | `web` | 不接受订单 |
    | `SHOP_NAME` | `web` | `The Tea Shop` |
    | `DATABASE_HOST`（格式为 `HOST` 或 `HOST:PORT`）和 `DATABASE_PASSWORD` | `api`、`report`、`migrate` | 必填 |
    | `DATABASE_USER`、`DATABASE_NAME` | `api`、`report`、`migrate` | `shop` |
    | `REDIS_HOST`，格式为 `HOST` 或 `HOST:PORT` | `api`、`worker` | 不发收据。`worker` 必须设置此项。 |
    | `REDIS_PASSWORD` | `api`、`worker` | 无 |
    | `REPORT_URL`，报表会提交到这个地址 | `report` | 只写入日志。 |
    | `PORT`、`LISTEN_ADDRESS` | `web`、`api`、`worker` | 8080，监听所有地址 |
    | `START_SECONDS` | `api` | 因版本而异 |
    | `RECEIPT_SECONDS`，按每包茶计 | `worker` | 4 |
    | `JOB_SECONDS` | `report`、`migrate` | 5 |
endpoints:
  source: fmqzi3
  linted: uvwvcb
  text: |-
    ## 端点

    | 路径 | 提供者 | 响应 |
    | --- | --- | --- |
    | `/` | `web` | 页面 |
    | `POST /orders` | `web`、`api` | 接收一个表单，其中 `tea` 必填，`quantity`、`gift` 和 `reference` 可选。可以试试 `curl -d tea=sencha`。 |
    | `/healthz`、`/ready` | `web`、`api`、`worker` | `ok`。两者都不依赖其他服务。 |
    | `/metrics` | `web`、`api`、`worker` | `http_requests_total`、`shop_orders_total`、`shop_receipts_sent_total`，以及该副本处理最近一个订单时的 `shop_receipts_waiting` |
    | `/internal/settings` | `web` | 它的版本和 API 的地址 |
    | `/status` | `api` | 数据库和队列的状态 |
    | `/internal/queue` | `api` | 等待中的收据数 `waiting`，以及 `oldestSeconds` |
    | `POST /internal/resend` | `api` | 把所有收据重新放入队列，或只放入 `reference` 指定的那一张 |
run-it-for-real:
  source: 5f4cpo
  linted: 7yupk2
  text: |-
    ## 真正运行它

    一条命令就能[在真实集群上启动你的茶叶店](real-shop.md)。没有集群，这些程序也能运行，下例的地址是 `http://localhost:8080`：

    [[1]]

    不使用容器时，用 `SHOP_VERSION` 选择版本。

    有一项测试会用真实的 PostgreSQL 和 Redis 运行这些程序，并要求响应、日志和退出码与模型一致。Dockerfile 也可以在模拟器中构建，但构建结果运行的是模型，因此修改代码在模拟器中不起作用。

    模型有以下不同：

    - 空闲的 `worker` 要到下一个订单到来时，才会发现 Redis 已不可用。
    - CPU 限制低于 `100m` 时，`worker` 会像真正在干活那样变慢。真实的 worker 只是模仿工作，始终按时钟计时。
    - 收到 SIGTERM 时正在处理的请求会失败，而真实的服务进程会把它处理完。
    - 茶叶店自己发起的连接会忽略 Service 的会话亲和性。
    - 模拟的 Prometheus 还提供请求耗时、404 响应和 1.2 版的 503 响应，这些真实的茶叶店都不统计。
check-its-health-in-a-lab:
  source: 26kata
  linted: r1zlm5
  text: |-
    ## 在实验中检查健康状态

    在[实验](lab-reference.md)中，`customers` 负责下单，条件 `shop` 判断这些订单的结果。

    [[1]]

    两者的字段见 [schema](lab-reference.md)。每个订单都会被完整模拟，因此订单不宜过多，页面访问请用 `traffic`。没有订单可供判断时，`requests`、`orders` 和 `receipts` 都不通过。丢失要到下一个订单存入时才会显现。

    [图示](lab-pictures.md) `shop` 根据 Service `web` 和 Pod 的标签 `app` 找到茶叶店。
