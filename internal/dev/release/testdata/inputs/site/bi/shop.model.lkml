connection: "shop"
include: "*.view.lkml"

explore: revenue {}
