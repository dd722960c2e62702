# Values of Holdpoint's Helm chart, for `holdpoint install`. The chart's own values.yaml describes them all.
# rosterPin is the fingerprint of the first roster. Keep it when the roster changes.
image: "registry.example/holdpoint@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
installers:
- "installer@shop.example"
hardening: Audit
console:
  enabled: true
rosterPin: "530252d2da29b692f233cb0dc158e27f3c98b41a00d9abdd80b04dfe42fe86fc"
statesKey: "LTKMXqPg/jvrz9fz45tYaWkWX4TQRsmCrxMfFcwXT3U="
