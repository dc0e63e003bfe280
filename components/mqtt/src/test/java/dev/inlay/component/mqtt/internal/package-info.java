@NullMarked
package dev.inlay.component.mqtt.internal;

import org.jspecify.annotations.NullMarked;
