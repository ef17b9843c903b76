# The settings of headwater.service. /usr/share/doc/headwater/docs/reference/settings.md lists all of them.
data: /var/lib/headwater

# As it is, the server is for this machine only, where everybody may do everything. To listen on another address, say who may
# do what: see operations/access-control.md in /usr/share/doc/headwater/docs.
listen: 127.0.0.1:8080
# tokens: /etc/headwater/tokens.json
