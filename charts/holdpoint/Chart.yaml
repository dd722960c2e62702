apiVersion: v2
name: holdpoint
description: The hold point between an AI agent and production infrastructure.
type: application
version: 0.7.0-SNAPSHOT
appVersion: 0.7.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
