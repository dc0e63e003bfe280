package dev.inlay.controlplane.identity;

import dev.inlay.internal.network.identity.TrustAnchors;

/**
 * Where a remote sentry is and how to verify it.
 *
 * @param address host and port
 * @param trustDomain the trust domain of the control plane
 * @param namespace the namespace of the control plane
 * @param anchors the root certificates of the control plane
 */
public record SentryEndpoint(String address, String trustDomain, String namespace, TrustAnchors anchors) {}
