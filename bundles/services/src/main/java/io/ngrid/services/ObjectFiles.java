package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Declaration;
import io.ngrid.spi.settings.Declaration.Status;
import io.ngrid.spi.settings.Declaration.Version;
import io.ngrid.spi.settings.DeclaredFiles;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/**
 * Gives the files of queues, topics or maps to their objects.
 *
 * @param <S> the type of the settings
 */
final class ObjectFiles<S> extends DeclaredFiles<S> {
    private final GridObjects<S> objects;
    private final SettingsTable<S> table;
    private final BiFunction<S, ConfigFile, Supplier<@Nullable S>> completion;
    private final Map<String, Runnable> retractions = new HashMap<>();
    private Map<String, Declaration<S>> current = Map.of();

    /** @param completion supplies the settings of a file together with those that it inherits, or null while those are unknown */
    ObjectFiles(
            BundleContext bundle, GridObjects<S> objects, BiFunction<S, ConfigFile, Supplier<@Nullable S>> completion) {
        super(bundle, objects.kind().label());
        this.objects = objects;
        this.completion = completion;
        table = objects.kind().table();
    }

    @Override
    protected S read(String pid, ConfigFile file, @Nullable S previous) {
        MergedDeclarations.in(file).ifPresent(problem -> {
            throw new ConfigurationException(problem + ". Give each its own file");
        });
        return table.read(file);
    }

    @Override
    protected @Nullable String name(String pid, ConfigFile file) {
        return file.read("name", Settings.name(table.kind()));
    }

    @Override
    protected void apply(Map<String, Declaration<S>> declarations) {
        Map.copyOf(retractions).forEach((name, retraction) -> {
            Declaration<S> next = declarations.get(name);
            if (next == null || next.files().isEmpty()) {
                retractions.remove(name);
                retraction.run();
            }
        });
        declarations.forEach((name, next) -> {
            if (!next.files().isEmpty() && !next.equals(current.get(name))) {
                retractions.put(name, objects.declare(version(name, next)));
            }
        });
        current = declarations;
    }

    private FileVersion<S> version(String name, Declaration<S> declaration) {
        List<Version<S>> files = declaration.files();
        ConfigFile file = files.getFirst().file();
        S settings = files.getFirst().content();
        // Files that agree leave no doubt about a new object.
        boolean agree = files.size() > 1
                && files.stream().map(Version::content).distinct().count() == 1;
        boolean isSettled = declaration.status() == Status.SETTLED;
        if (settings != null && (isSettled || declaration.status() == Status.NEW || agree)) {
            return new FileVersion<>(
                    settings,
                    table.keysIn(file),
                    file.source(),
                    completion.apply(settings, file),
                    List.of(),
                    isSettled);
        }
        List<Supplier<@Nullable S>> held = files.stream()
                .map(each -> completion.apply(table.readValidKeys(each.file(), name), each.file()))
                .toList();
        return new FileVersion<>(table.readValidKeys(file, name), List.of(), file.source(), () -> null, held, false);
    }

    /** Ends the declarations. That changes nothing in the cluster. */
    synchronized void retractAll() {
        retractions.values().forEach(Runnable::run);
        retractions.clear();
    }
}
