title: Galera
packages: [mariadb-*, galera-*]
units: [mariadb.service]
