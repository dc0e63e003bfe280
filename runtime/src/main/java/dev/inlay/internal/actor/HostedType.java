package dev.inlay.internal.actor;

/** An actor type of this instance, and who calls its actors. */
public record HostedType(ActorType settings, ActorHost host) {}
