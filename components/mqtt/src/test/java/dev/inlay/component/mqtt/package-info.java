@NullMarked
package dev.inlay.component.mqtt;

import org.jspecify.annotations.NullMarked;
