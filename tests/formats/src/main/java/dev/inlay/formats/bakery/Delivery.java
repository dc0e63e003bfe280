package dev.inlay.formats.bakery;

import java.time.LocalDateTime;

/** The writer's mapper had a date format without seconds, so this value is stored in the neutral form. */
record Delivery(LocalDateTime at) {}
