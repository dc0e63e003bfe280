# The servers from conda-forge. They have a file of their own, because a change here makes their suites run: see suites.ini.
rabbitmq_packages=(rabbitmq-server=4.2)
other_packages=(mongodb=8.3 vault=2.0 seaweedfs=4.18)
