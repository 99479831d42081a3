package main

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// podDefaulter applies run-as-nonroot's defaults, without its warnings and its detection of Windows node selectors.
type podDefaulter struct{}

func (podDefaulter) Default(_ context.Context, pod *corev1.Pod) error {
	if isSkipped(pod) || allNonRoot(pod) {
		return nil
	}
	if pod.Spec.SecurityContext == nil {
		pod.Spec.SecurityContext = &corev1.PodSecurityContext{}
	}
	security := pod.Spec.SecurityContext
	if security.RunAsNonRoot != nil {
		return nil
	}
	if security.RunAsUser == nil {
		security.RunAsUser = ptr.To[int64](1234)
	}
	security.RunAsNonRoot = ptr.To(*security.RunAsUser != 0)
	return nil
}

func isSkipped(pod *corev1.Pod) bool {
	isWindows := pod.Spec.OS != nil && pod.Spec.OS.Name == corev1.Windows
	return isWindows || pod.Namespace == "kube-system" || pod.Namespace == "kube-public"
}

func allNonRoot(pod *corev1.Pod) bool {
	for container := range containers(pod) {
		security := container.SecurityContext
		if security == nil || (!ptr.Deref(security.RunAsNonRoot, false) && ptr.Deref(security.RunAsUser, 0) == 0) {
			return false
		}
	}
	return true
}

// podValidator applies the rules of pod-policy in gatewright-server.ts.
type podValidator struct{}

func (podValidator) ValidateCreate(_ context.Context, pod *corev1.Pod) (admission.Warnings, error) {
	var errs []error
	if pod.Labels["app.kubernetes.io/name"] == "" {
		errs = append(errs, errors.New("the name label is required"))
	}
	for container := range containers(pod) {
		errs = append(errs, validateContainer(container)...)
	}
	return nil, errors.Join(errs...)
}

func (podValidator) ValidateUpdate(_ context.Context, _, _ *corev1.Pod) (admission.Warnings, error) {
	return nil, nil
}

func (podValidator) ValidateDelete(_ context.Context, _ *corev1.Pod) (admission.Warnings, error) {
	return nil, nil
}

func validateContainer(container *corev1.Container) (errs []error) {
	deny := func(reason string) { errs = append(errs, fmt.Errorf("%s: %s", container.Name, reason)) }
	if !strings.HasPrefix(container.Image, "example.com/") {
		deny("untrusted registry")
	}
	if strings.HasSuffix(container.Image, ":latest") {
		deny("the latest tag is forbidden")
	}
	if _, ok := container.Resources.Limits[corev1.ResourceMemory]; !ok {
		deny("a memory limit is required")
	}
	if container.SecurityContext != nil && ptr.Deref(container.SecurityContext.Privileged, false) {
		deny("privileged mode is forbidden")
	}
	for _, variable := range container.Env {
		if strings.HasSuffix(variable.Name, "_PASSWORD") && variable.Value != "" {
			deny("plaintext password")
		}
	}
	return errs
}

// containers iterates over init containers and containers without copying them.
func containers(pod *corev1.Pod) iter.Seq[*corev1.Container] {
	return func(yield func(*corev1.Container) bool) {
		for _, list := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
			for i := range list {
				if !yield(&list[i]) {
					return
				}
			}
		}
	}
}
