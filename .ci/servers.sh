# The servers and tools from conda-forge, npm and PyPI. They have a file of their own, because a change here makes their suites run: see suites.ini.
rabbitmq_packages=(rabbitmq-server=4.2)
other_packages=(mongodb=8.3 vault=2.0 seaweedfs=4.18)
# The oldest line that the documentation promises. It has a folder of its own, so that its libraries need not agree with the others.
mysql_packages=(mysql-server=8.0)
gradle_package=gradle=9
# For the suite "cloud". Each has a folder of its own, so that their libraries need not agree.
llama_packages=('llama.cpp=9222=cpu*')
node_packages=(nodejs=22)
azurite_package=azurite@3.37.0
moto_packages=('moto[dynamodb]==5.2.7' flask==3.1.3 flask-cors==6.0.5)
