/// The Chinese names of the protocol's terms, by which the course's search also finds lessons.
///
/// They were translated by a language model. The glossary lists the usual name of each term.
package enum ChineseTerms {
  /// The course's words for a term, and its Chinese names.
  private static let namesByTerm: KeyValuePairs<String, String> = [
    "authenticator": "认证符 认证器",
    "backup": "备份节点 从节点 备份",
    "ballot": "提案编号",
    "batch": "批次 批处理 批量",
    "Byzantine": "拜占庭 作恶",
    "certificate": "证书 凭证",
    "checkpoint": "检查点",
    "stable checkpoint": "稳定检查点",
    "claim": "声明",
    "client": "客户端",
    "commit": "提交",
    "correct": "正确节点 诚实节点",
    "crash": "崩溃 宕机",
    "decided": "已决定",
    "digest": "摘要",
    "epoch": "纪元",
    "equivocate": "模棱两可 双重提案",
    "fault": "故障",
    "tolerate faults": "容错",
    "fork": "分叉",
    "garbage collection": "垃圾回收",
    "housekeeping": "例行事件",
    "invariant": "不变式 不变量",
    "linearizable": "线性一致 线性化",
    "liveness": "活性",
    "log": "消息日志 日志",
    "MAC": "消息认证码",
    "new view": "新视图",
    "null request": "空请求",
    "partition": "分区",
    "pre-prepare": "预准备",
    "prepare": "准备",
    "primary": "主节点",
    "quorum": "法定人数 法定数",
    "read-only": "只读请求 只读",
    "replica": "副本",
    "reply": "回复 应答",
    "request": "请求",
    "roll back": "回滚",
    "rule": "规则",
    "safety": "安全性",
    "sequence number": "序列号 序号",
    "signature": "签名",
    "state transfer": "状态传输 状态同步",
    "status": "状态消息",
    "tentative": "暂定执行 试探性执行",
    "timeout": "超时",
    "view": "视图",
    "view change": "视图变更 视图切换 视图更换 视图转换",
    "vote": "投票",
    "watermarks": "水线 水位线 水位",
  ]

  /// Each name with its term, the longest first, so that a name wins over a part of it.
  package static let translations: [(name: String, term: String)] =
    namesByTerm
    .flatMap { term, names in names.split(separator: " ").map { (name: String($0), term: term) } }
    .sorted { ($1.name.count, $0.name) < ($0.name.count, $1.name) }

  /// Puts the translation of a query before the query itself, which a lesson in Chinese may match.
  ///
  /// Chinese has no spaces between words, so a name is found anywhere in the text.
  package static func addingTranslation(to query: String) -> String {
    let translated = translations.reduce(query) { $0.replacing($1.name, with: " \($1.term) ") }
    return translated == query ? query : "\(translated) \(query)"
  }
}
