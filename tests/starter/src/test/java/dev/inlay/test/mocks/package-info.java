@NullMarked
package dev.inlay.test.mocks;

import org.jspecify.annotations.NullMarked;
