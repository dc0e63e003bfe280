package org.springframework.samples.clinic;

import dev.inlay.state.StateClient;

/** A bean of an application whose package is that of Spring's samples. */
public record Visits(StateClient state) {}
