@NullMarked
package dev.inlay.component.rabbitmq.internal;

import org.jspecify.annotations.NullMarked;
