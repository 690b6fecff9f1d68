# Settings of Quiesce. It reads them at the start: systemctl restart quiesce
# Only root and the user quiesce can read this file, so passwords may stand here. An upgrade keeps it.
# All settings: /usr/share/doc/quiesce/docs/settings.md

server:
  # Only this machine reaches Quiesce. Put a proxy with TLS in front of it before you open it to others.
  address: 127.0.0.1
  port: 8080

# A PostgreSQL instead of the H2 file in /var/lib/quiesce/data:
#spring:
#  datasource:
#    url: jdbc:postgresql://db/quiesce
#    username: quiesce
#    password: ...
