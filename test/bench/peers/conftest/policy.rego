# The same four rules as the policies in src/tools/review-input.ts.
package main

pod := input if input.kind == "Pod"

pod := input.spec.template if input.kind in {"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job"}

pod := input.spec.jobTemplate.spec.template if input.kind == "CronJob"

containers contains container if {
	some field in ["containers", "initContainers"]
	some container in pod.spec[field]
}

subject := sprintf("%s/%s", [input.kind, input.metadata.name])

deny contains message if {
	some container in containers
	not startswith(container.image, "registry.example.com/")
	message := sprintf("%s: %s is not from an allowed registry", [subject, container.name])
}

deny contains message if {
	some container in containers
	regex.match(`(^|/)[^/:@]+(:latest)?$`, container.image)
	message := sprintf("%s: %s has no version", [subject, container.name])
}

deny contains message if {
	pod
	not pod.metadata.labels.team
	message := sprintf("%s: the label team is missing", [subject])
}

deny contains message if {
	some container in containers
	some [kind, resource] in [["requests", "cpu"], ["requests", "memory"], ["limits", "memory"]]
	not container.resources[kind][resource]
	message := sprintf("%s: %s has no %s in its %s", [subject, container.name, resource, kind])
}
