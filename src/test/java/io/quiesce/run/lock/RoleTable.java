package io.quiesce.run.lock;

import io.quiesce.manual.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table of routes and roles in the manual. */
final class RoleTable {

    static final String NO_LOGIN = "no login";
    static final String NO_ROLE = "no role";

    private static final Path PAGE = Path.of("docs/reference/api.md");
    private static final Pattern ROUTE = Pattern.compile("`(GET|POST|PUT|DELETE) (/[^`]*)`");

    enum Access {
        ALL,
        OWN,
        /** Only an editor's own plan-only runs, which {@link EditorPlanStoriesIT} tries. */
        PLAN,
        NONE;

        static Access of(String cell) {
            return switch (cell) {
                case "yes" -> ALL;
                case "own" -> OWN;
                case "plan" -> PLAN;
                case "–" -> NONE;
                default -> throw new AssertionError("a cell is '%s', expected yes, own, plan or –".formatted(cell));
            };
        }
    }

    /** @param keys the keys of the approval rules, one of which makes a cluster one's own */
    record Route(String method, String path, Map<String, Access> roles, List<String> keys) {

        String name() {
            return method + " " + path;
        }

        boolean isOfALibrary() {
            return path.startsWith("/engine-rest/") || path.startsWith("/actuator/");
        }
    }

    private RoleTable() {}

    static List<Route> routes() throws IOException {
        List<List<String>> rows = Page.read(PAGE)
                .section("## Routes and roles")
                .lines()
                .filter(line -> line.startsWith("| "))
                .map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
        List<String> head = rows.get(0);
        int last = head.size() - 1;
        List<Route> routes = new ArrayList<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            Map<String, Access> roles = new LinkedHashMap<>();
            for (int column = 1; column < last; column++) {
                roles.put(head.get(column), Access.of(row.get(column)));
            }
            List<String> keys =
                    row.get(last).isEmpty() ? List.of() : List.of(row.get(last).split(" or "));
            ROUTE.matcher(row.get(0))
                    .results()
                    .forEach(found -> routes.add(new Route(found.group(1), found.group(2), roles, keys)));
        }
        return routes;
    }

    /** Returns the routes of our own controllers, without the names of their variables. */
    static List<String> ourPatterns() throws IOException {
        return routes().stream()
                .filter(route -> !route.isOfALibrary())
                .map(route -> pattern(route.name()))
                .toList();
    }

    static String pattern(String route) {
        return route.replaceAll("\\{[^}]*}", "{}");
    }
}
