package dev.inlay.internal.telemetry;

/** Disabled telemetry. */
enum NoTelemetry implements Telemetry {
    INSTANCE
}
