(top):
  source: cfzxpl
  linted: igmu83
  text: |-
    # 部署网站

    本书是静态网站。模拟器在读者的浏览器中运行，学习进度也保存在浏览器里，所以服务器既不需要数据库，也不需要运行服务端代码。
on-one-computer:
  source: 1tlm4a
  linted: qblyg0
  text: |-
    ## 在本机运行

    `workbook read` 使用[已安装的软件包](install.md)在 `localhost` 上启动本书的网站，无需联网。其他计算机无法访问这个网站。

    在克隆的仓库中，`npm start` 会一边构建本书，一边提供服务。在它输出“is ready”之前，实验或插图可能要等几秒才显示，搜索和离线功能也还不能使用。

    在容器中，映射出去的端口连不到 `localhost`，所以要运行 `HOST=0.0.0.0 npm start` 或 `workbook read --host 0.0.0.0`。两者都用来指定监听的 IP 地址，能访问这个地址的人都可以打开本书。

    命令停止后，借助 Service Worker，访问过的页面仍然可以打开。它只处理本站的文件；一旦该端口改由其他应用响应，它就会自行注销并清除缓存。
on-a-web-server:
  source: f6i5bh
  linted: i2o3vq
  text: |-
    ## 部署到 Web 服务器

    在克隆的仓库中构建网站，再把 `build/` 目录复制到服务器：

    [[1]]

    | 变量 | 含义 | 默认值 |
    | --- | --- | --- |
    | `SITE_URL` | 协议和主机名，用于站点地图、规范链接和链接预览 | `http://localhost:3000` |
    | `SITE_LANGUAGES` | 要构建的语言，用逗号分隔。第一种语言位于基础 URL 下，其余语言各自位于同名目录中。 | `en,zh-Hans` |
    | `BASE_URL` | 网站所在的路径，首尾都要带斜杠 | `/` |

    基础 URL 会写入页面，所以构建产物只能部署在构建时指定的路径下。GitHub Pages 或 GitLab Pages 上的项目网站通常要用 `/REPOSITORY/`。软件包自带的网站是按 `/` 构建的。

    默认情况下，中文版位于 `zh-Hans/` 目录。它与英文版共用 `assets/` 和读者的学习进度，所以要复制整个 `build/` 目录。

    服务器必须满足以下要求：

    - 请求目录时返回 `index.html`；文件不存在时最好返回 `404.html`。
    - 使用 HTTPS。在明文 HTTP 下，浏览器会禁用 Service Worker、剪贴板等本站要用到的功能。
    - 以 `text/javascript` 类型发送 `.js` 文件，否则浏览器会拒绝启动 Worker。

    `assets/` 下的文件名中带有内容的哈希值，可以永久缓存；其他文件则应在每次请求时重新验证。每个页面都自带内容安全策略（CSP），不从其他主机加载任何内容。

    浏览器按源（origin）分别保存进度。如果网站换了主机名，读者需要先在“学习进度”页面导出进度，再到新地址导入。
link-previews:
  source: 6nrwuk
  linted: y6mvdm
  text: |-
    ### 链接预览

    聊天软件和社交网站可以在本书的链接旁显示一张图片。每次构建后运行下面的命令，就能把这些图片加入 `build/`，这需要 Chromium。没有这些图片，网站也能正常使用；GitHub Pages 的工作流会自动添加它们。

    [[1]]
deploy-a-new-version:
  source: 5eiex7
  linted: yavckn
  text: |-
    ### 部署新版本

    直接替换整个网站即可，不必保留旧文件。

    - **已下载的全书**会在读者下次联网打开网站时在后台更新。更新完成之前，原来的副本仍然可用。
    - **已打开的终端**会继续运行。如果某条命令需要的文件已被删除，这条命令会失败并给出提示；刷新页面后集群会恢复，命令也就能正常运行。如果服务器能把旧的 `assets/` 多保留几天，就不需要刷新。
    - **浏览器缓存**中旧版本的文件，在已打开的标签页和已下载的全书都不再需要之后会被删除。
compression:
  source: lsyrkp
  linted: foxpfz
  text: |-
    ### 压缩

    条件允许就启用 gzip。最大的几个脚本和样式文件还另有 Brotli 版本 `NAME.br`，比 gzip 小约 12%。请求 `NAME` 时，如果 `Accept-Encoding` 中包含 `br`，就发送这个版本，沿用 `NAME` 的 `Content-Type`，并加上 `Content-Encoding: br` 和 `Vary: Accept-Encoding`。

    | 服务器 | 配置 |
    | --- | --- |
    | `npm start`、`workbook read` | 无需配置 |
    | 带 `ngx_brotli` 模块的 nginx | `brotli_static on;` 和 `gzip_vary on;` |
    | Caddy | 在 `file_server` 中设置 `precompressed br` |

    页面不会直接引用这些压缩文件，所以即使服务器忽略它们，网站也能正常工作。

    GitLab Pages 只有找到压缩版本时才会发送压缩后的文件，所以上传网站之前要先生成 gzip 版本：

    [[1]]
on-github-pages:
  source: 6dbxlf
  linted: epyz8y
  text: |-
    ## 在 GitHub Pages 上

    在你 fork 的仓库中启用 Actions，并在 Pages 的设置中把发布来源选为 GitHub Actions，然后手动运行一次工作流“Publish the site”。它会从这些设置中读取网站的地址，此后每次推送到 `main` 都会再次运行。这个工作流尚未在 GitHub 上实际运行过。
add-your-own-labs:
  source: 1m85xh
  linted: hjg7cg
  text: |-
    ## 添加自己的实验

    `custom-labs/`、`progress/` 和 `embed/` 页面会显示网站文件 `custom-labs.json` 中的实验，刚构建出来时这个文件是空的。`workbook read --labs DIR` 会为[你的实验](write-a-lab.md)提供这个文件，因此可以在命令运行期间把它保存到构建好的网站中：

    [[1]]

    文件中包含任务和检查项，但不含解法。修改实验或更新 kube-workbook 之后，要重新保存一次。
test-a-base-url:
  source: 4zmq1r
  linted: ezyo9f
  text: |-
    ## 测试基础 URL

    下面的命令按指定路径构建网站，在该路径下提供服务，再用 Chromium 实际操作一遍。只要有请求超出该路径或找不到文件，命令就会失败。

    [[1]]
