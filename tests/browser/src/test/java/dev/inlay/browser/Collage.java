package dev.inlay.browser;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Point;

/** Parts of several pages in one picture, with a line around each. */
final class Collage {

    private static final Color LINE = new Color(0xc8c8c4);

    private final BufferedImage picture;

    Collage(int width, int height) {
        picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    }

    /** Fills the place with the current page, from the top left corner of an element on. */
    void add(Browser browser, String selector, Rectangle place) throws IOException {
        Point corner = browser.driver().findElement(By.cssSelector(selector)).getLocation();
        BufferedImage page =
                ImageIO.read(new ByteArrayInputStream(browser.driver().getScreenshotAs(OutputType.BYTES)));
        Graphics2D canvas = picture.createGraphics();
        canvas.drawImage(page.getSubimage(corner.x, corner.y, place.width, place.height), place.x, place.y, null);
        canvas.setColor(LINE);
        canvas.drawRect(place.x, place.y, place.width - 1, place.height - 1);
        canvas.dispose();
    }

    /** Into {@code docs} with {@code -Dinlay.rewrite=true}, and otherwise to the screenshots. */
    void write(String name) throws IOException {
        Path folder = Boolean.getBoolean("inlay.rewrite") ? Samples.ROOT.resolve("docs") : Browser.screenshots();
        ImageIO.write(picture, "png", folder.resolve(name).toFile());
    }
}
