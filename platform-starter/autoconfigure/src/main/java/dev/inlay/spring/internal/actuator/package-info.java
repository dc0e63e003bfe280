/** The Actuator endpoint. Not API. */
@NullMarked
package dev.inlay.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
