#!/usr/bin/env python3
"""Samples /proc until it gets SIGTERM, and then prints the processor seconds of each component as NAME<tab>SECONDS.

It knows components by their command lines alone, so it measures any release. A process without a known command line belongs to its
parent's component. The time of a process that ends between two samples reaches the component of the process that waits for it.
"""
import collections
import os
import re
import signal
import threading

EVERY = 0.25
TICKS = os.sysconf("SC_CLK_TCK")
OTHER = "Other"
COMPONENTS = [(name, re.compile(pattern)) for name, pattern in [
    ("API server and etcd", r"^\S*\b(kube-apiserver|etcd) "),
    ("Operator", r"Holdpoint operator $"),
    ("Attestor", r"Holdpoint attestor $"),
    ("Plan pods' JVMs", r"Holdpoint run plan "),
    ("Render pods' JVMs", r"Holdpoint run render "),
    ("Apply pods' JVMs", r"Holdpoint run apply "),
    ("Holdpoint's other services", r"^\S*java .*Holdpoint "),
    ("Engine", r"^\S*\b(tofu|terraform|engine-own/engine) "),
    ("Rest of Kubernetes", r"^\S*\b(kubelet|containerd\S*|runc|kube-controller-manager|kube-scheduler) "),
    ("Gitea", r"^\S*\bgitea "),
    ("Atlantis", r"^\S*\batlantis "),
    ("Benchmark", r"bench/path[./]"),
]]
Process = collections.namedtuple("Process", "parent own waited command")


def read_processes():
    """By process id and start time, because ids are reused."""
    found = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{pid}/stat", "rb") as stat, open(f"/proc/{pid}/cmdline", "rb") as words:
                fields = stat.read().rpartition(b")")[2].split()
                command = words.read().replace(b"\0", b" ").decode(errors="replace")
        except OSError:
            continue  # It has just ended.
        if fields:
            parent, user, system, waited_user, waited_system, start = (int(fields[i]) for i in (1, 11, 12, 13, 14, 19))
            found[int(pid), start] = Process(parent, user + system, waited_user + waited_system, command)
    return found


def busy_ticks():
    with open("/proc/stat") as stat:
        user, nice, system, _, _, irq, softirq = map(int, stat.readline().split()[1:8])
    return user + nice + system + irq + softirq


class Account:
    def __init__(self, processes):
        self.ticks = collections.Counter()
        self.last = processes
        self.named = {}
        # By process, the ticks of its ended children that are already counted. The kernel adds them to it when it waits for them.
        self.counted = collections.Counter()

    def component(self, key, processes, by_id):
        process = processes[key]
        # A process that has ended has no command line.
        if process.command and self.named.get(key, ("",))[0] != process.command:
            self.named[key] = process.command, next((name for name, pattern in COMPONENTS if pattern.search(process.command)), None)
        name = self.named.get(key, (None, None))[1]
        return name or (self.component(by_id[process.parent], processes, by_id) if process.parent in by_id else OTHER)

    def add(self, now):
        earlier = {key[0]: key for key in self.last}
        for key in self.last.keys() - now.keys():
            heir = key
            while heir and heir not in now:
                heir = earlier.get(self.last[heir].parent)
            self.counted[heir] += self.last[key].own + self.last[key].waited + self.counted.pop(key, 0)
        by_id = {key[0]: key for key in now}
        for key, process in now.items():
            before = self.last.get(key, Process(0, 0, 0, ""))
            waited = process.waited - before.waited
            repeated = min(waited, self.counted[key])
            self.counted[key] -= repeated
            self.ticks[self.component(key, now, by_id)] += process.own - before.own + waited - repeated
        self.last = now


def main():
    ended = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ended.set())
    start, account = busy_ticks(), Account(read_processes())
    while not ended.wait(EVERY):
        account.add(read_processes())
    account.add(read_processes())
    total = busy_ticks() - start
    for name, _ in COMPONENTS:
        print(f"{name}\t{account.ticks[name] / TICKS:.1f}")
    print(f"{OTHER}\t{(total - sum(account.ticks[name] for name, _ in COMPONENTS)) / TICKS:.1f}")
    print(f"Whole machine\t{total / TICKS:.1f}")


if __name__ == "__main__":
    main()
