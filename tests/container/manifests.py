"""Validates the Kubernetes manifests and the Compose and stack files without an engine.

The Kubernetes objects are checked against the API's types, as Debian's python3-kubernetes records
them. Prints "ok WHAT" or "not ok WHAT"."""

import copy
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml
from kubernetes.client import models

ROOT = Path(__file__).resolve().parents[2]
SCALARS = {"str": str, "int": int, "bool": bool, "object": object}


def type_errors(value: Any, kind: str, path: str) -> Iterator[str]:
    """`kind` is a type as the client's models write it, such as list[V1Container] or dict(str, str)."""
    if kind in SCALARS:
        if not isinstance(value, SCALARS[kind]):
            yield f"{path} is not of type {kind}"
    elif not isinstance(value, list if kind.startswith("list[") else dict):
        yield f"{path} is not of type {kind}"
    elif inner := re.fullmatch(r"list\[(.*)\]|dict\(str, (.*)\)", kind):
        for key, item in enumerate(value) if inner[1] else value.items():
            yield from type_errors(item, inner[1] or inner[2], f"{path}[{key}]")
    else:
        model = getattr(models, kind)
        names = {field: name for name, field in model.attribute_map.items()}
        for field, item in value.items():
            if field in names:
                yield from type_errors(item, model.openapi_types[names[field]], f"{path}.{field}")
            else:
                yield f"{path} has the unknown field {field}"
        try:
            model(**{names[field]: item for field, item in value.items() if field in names})
        except ValueError as error:  # A required field is missing.
            yield f"{path}: {error}"


def pod_errors(spec: dict[str, Any]) -> Iterator[str]:
    pod = spec["template"]["spec"]
    volumes = [volume["name"] for volume in pod["volumes"]]
    claims = [claim["metadata"]["name"] for claim in spec["volumeClaimTemplates"]]
    if spec["selector"]["matchLabels"] != spec["template"]["metadata"]["labels"]:
        yield "the selector does not match the pod"
    if not pod["securityContext"].get("runAsNonRoot") or pod.get("hostNetwork"):
        yield "the pod may run as root or in the host's network"
    for container in pod["containers"]:
        mounts = {mount["mountPath"]: mount["name"] for mount in container["volumeMounts"]}
        if not container["securityContext"].get("readOnlyRootFilesystem"):
            yield "the root is writable"
        if any("hostPort" in port for port in container.get("ports", [])):
            yield "a port is published"
        if mounts.get("/var/lib/orrery") not in claims or not {*mounts.values()} <= {*volumes, *claims}:
            yield "a volume is missing, or the state is not persistent"


def kubernetes_errors(objects: dict[str, Any]) -> Iterator[str]:
    pods = [item["spec"]["template"]["metadata"]["labels"] for item in objects.values() if item["kind"] == "StatefulSet"]
    for name, item in objects.items():
        yield from type_errors(item, item["apiVersion"].split("/")[-1].capitalize() + item["kind"], name)
        if item["kind"] == "StatefulSet":
            yield from (f"{name}: {error}" for error in pod_errors(item["spec"]))
        elif item["kind"] == "Service":
            if item["spec"].get("type", "ClusterIP") != "ClusterIP":
                yield f"{name} is published"
            if item["spec"]["selector"] not in pods:
                yield f"{name} selects no pod"


def compose_errors(file: dict[str, Any], may_publish: bool) -> Iterator[str]:
    for name, service in file["services"].items():
        if not service.get("read_only") or service.get("cap_drop") != ["ALL"] or "user" in service:
            yield f"{name} is not confined"
        if any(not may_publish or not str(port).startswith("127.0.0.1:") for port in service.get("ports", [])):
            yield f"{name} is published"


def with_change(document: Any, path: str, value: Any) -> Any:
    changed = place = copy.deepcopy(document)
    *parents, last = path.split(".")
    for key in parents:
        place = place[int(key) if key.isdigit() else key]
    place[last] = value
    return changed


def report(what: str, errors: list[str]) -> bool:
    print("not ok" if errors else "ok", what, *(f"\n# {error}" for error in errors))
    return not errors


def main() -> int:
    rendered = subprocess.run(["kubectl", "kustomize", ROOT / "deploy/kubernetes"], stdout=subprocess.PIPE, check=True)
    objects = {f"{item['kind']}/{item['metadata']['name']}": item for item in yaml.safe_load_all(rendered.stdout)}
    compose, stack = (yaml.safe_load((ROOT / name).read_text()) for name in ("docker-compose.yml", "deploy/swarm/stack.yml"))
    results = [
        report("the Kubernetes manifests are valid", list(kubernetes_errors(objects))),
        report("the Compose file publishes only on loopback", list(compose_errors(compose, True))),
        report("the stack file publishes nothing", list(compose_errors(stack, False))),
    ]
    container = "StatefulSet/agent.spec.template.spec.containers.0"
    mistakes = {
        "unknown field replica": kubernetes_errors(with_change(objects, "StatefulSet/agent.spec.replica", 5)),
        "not of type int": kubernetes_errors(with_change(objects, "StatefulSet/agent.spec.replicas", "5")),
        "Invalid value for `name`": kubernetes_errors(with_change(objects, f"{container}.env", [{"value": "x"}])),
        "root is writable": kubernetes_errors(with_change(objects, f"{container}.securityContext", {})),
        "Service/observer is published": kubernetes_errors(with_change(objects, "Service/observer.spec.type", "NodePort")),
        "observer is published": compose_errors(with_change(compose, "services.observer.ports", ["7400:7400"]), True),
    }
    missed = [expected for expected, errors in mistakes.items() if not any(expected in error for error in errors)]
    results.append(report("the validation finds planted mistakes", missed))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
