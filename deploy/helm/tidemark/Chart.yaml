apiVersion: v2
name: tidemark
description: A self-contained cluster that hands out unique IDs
type: application
version: 1.5.0
appVersion: 1.5.0
# The sleep action of preStop is on by default from 1.30.
kubeVersion: ">=1.30.0-0"
