package io.ngrid.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of a run: a temporary directory for the evidence, and below it a tmpfs for the images, which makes copies cheap. */
final class Workspace implements AutoCloseable {
    private final Path directory;
    private final Path memory;
    private final List<Image> images = new ArrayList<>();
    private boolean keep;

    Workspace() throws IOException {
        directory = Files.createTempDirectory("ngrid-power-cut");
        memory = Files.createDirectory(directory.resolve("memory"));
        try {
            Commands.run("mount", "-t", "tmpfs", "-o", "mode=700", "ngrid-power-cut", memory);
        } catch (IOException e) {
            Files.delete(memory);
            Files.delete(directory);
            throw e;
        }
    }

    /** A file that is kept if the run fails. */
    Path evidence(String name) {
        return directory.resolve(name);
    }

    /** A file that is never kept. */
    Path scratch(String name) {
        return memory.resolve(name);
    }

    Image newImage(String node) throws IOException {
        Image image = new Image(scratch(node));
        images.add(image);
        return image;
    }

    /** Saves the images of the last cut, and returns the directory, which then outlives the run. */
    Path keep() throws IOException {
        keep = true;
        for (Image image : images) {
            image.saveCapture(directory);
        }
        return directory;
    }

    /** All nodes must have exited. Unmounting an image also detaches its loop device. */
    @Override
    public void close() throws IOException {
        Commands.run("umount", "--recursive", memory);
        Files.delete(memory);
        if (!keep) {
            Commands.run("rm", "-r", directory);
        }
    }
}
