/** Publish/subscribe and a binding on MQTT 3. */
@NullMarked
package dev.inlay.component.mqtt.internal;

import org.jspecify.annotations.NullMarked;
