/**
 * The training of class archives. The build runs each program as users do and records which classes it loads; from that list
 * the JVM makes an archive of parsed classes, which makes the program start in half the time. Not for use outside of Inlay's
 * build.
 */
@NullMarked
package dev.inlay.testkit.internal.classlist;

import org.jspecify.annotations.NullMarked;
