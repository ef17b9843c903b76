accept:
  - doubt: d-60de541c66af # remind.rb
    checksum: d744edc493c3
    reason: no longer deployed
