/** A parser for command line flags that is compatible with Go's pflag. */
@NullMarked
package dev.inlay.process.internal.flag;

import org.jspecify.annotations.NullMarked;
