@NullMarked
package dev.inlay.component.kafka.internal;

import org.jspecify.annotations.NullMarked;
