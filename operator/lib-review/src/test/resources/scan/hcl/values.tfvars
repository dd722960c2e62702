# Values as people write them: no blocks, no functions.
region    = "eu-central-1"
replicas  = 3
ratio     = 0.25e1
protected = true
password  = "a \"quoted\" w\u00f6rd with $${no} %%{template}"
nothing   = null

zones = ["a", "b", # the third is on its way
]
tags = {
  team           = "shop"
  "cost centre"  = "4711",
  ("in-brackets") : "x"
}
databases = [
  { name = "orders", retention = 7, users = ["app"] },
  { name = "carts", retention = -1, users = [] },
]
/* A key of several lines. */
certificate = <<-END
  first line
    second line
  END
