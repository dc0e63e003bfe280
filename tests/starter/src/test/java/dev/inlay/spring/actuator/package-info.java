@NullMarked
package dev.inlay.spring.actuator;

import org.jspecify.annotations.NullMarked;
