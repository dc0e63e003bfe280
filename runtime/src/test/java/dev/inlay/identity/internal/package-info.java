@NullMarked
package dev.inlay.identity.internal;

import org.jspecify.annotations.NullMarked;
