package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.instance.Instance;

/**
 * A pod with an application and its runtime.
 *
 * @param container the container of the application, not that of the sidecar
 * @param configuration the name of its Configuration; empty if it has none
 */
record AppPod(Instance instance, String container, String configuration) {}
