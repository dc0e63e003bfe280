@NullMarked
package dev.inlay.testkit.classlist;

import org.jspecify.annotations.NullMarked;
