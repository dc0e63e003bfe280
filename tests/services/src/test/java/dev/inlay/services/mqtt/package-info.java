/** The MQTT components on Mosquitto. */
@NullMarked
package dev.inlay.services.mqtt;

import org.jspecify.annotations.NullMarked;
