# This node's settings. Fill in name, http and peers before the first start: the same peers on all machines.
# To check them: tidemark config validate --config /etc/tidemark/tidemark.yaml

data_dir: /var/lib/tidemark

#name: n1
#http: 10.0.0.1:8080
#peers:
#  n1: 10.0.0.1:7400
#  n2: 10.0.0.2:7400
#  n3: 10.0.0.3:7400
