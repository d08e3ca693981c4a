// The build copies lib/uPlot.esm.js from its webjar. The types come from the npm package of the same version.
import uPlot from "uplot";
export default uPlot;
