@NullMarked
package dev.inlay.testkit.internal.identity;

import org.jspecify.annotations.NullMarked;
