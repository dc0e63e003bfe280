@NullMarked
package dev.inlay.component.redis.internal;

import org.jspecify.annotations.NullMarked;
