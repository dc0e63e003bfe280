@NullMarked
package dev.inlay.testkit.internal.classlist;

import org.jspecify.annotations.NullMarked;
