package dev.inlay.internal.network.api.grpc;

/**
 * The name of a method in the API rules of a Configuration.
 *
 * @param name as {@code state}
 * @param version as {@code v1.0} or {@code v1.0-alpha1}
 */
record ApiGroup(String name, String version) {}
