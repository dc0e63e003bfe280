@NullMarked
package dev.inlay.spring.outbox;

import org.jspecify.annotations.NullMarked;
