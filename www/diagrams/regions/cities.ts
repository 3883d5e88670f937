// The cities that the map knows, from west to east, and the round trips between them.
//
// The round trips are the medians between Azure's regions in the 30 days up to 2 July 2026, from the western one to the eastern one. Source:
// Microsoft, "Azure network round-trip latency statistics" (MicrosoftDocs/azure-docs), CC BY 4.0. They only fill in a new scenario, so
// an update changes no link.

import { translatable } from '../../base/translations/t.ts';

export interface City {
  /** Of its region in a scenario. */
  readonly name: string;
  readonly title: string;
  readonly longitude: number;
  readonly latitude: number;
  /** In ms, to each of the cities after it. */
  readonly eastwards: readonly number[];
}

const city = (
  name: string,
  title: string,
  longitude: number,
  latitude: number,
  eastwards: number[],
): City => ({
  name,
  title,
  longitude,
  latitude,
  eastwards,
});

// biome-ignore format: a table
export const CITIES: readonly City[] = [
  city('california', translatable('California'), -122.4, 37.8, [43, 49, 66, 74, 174, 138, 147, 150, 153, 157, 164, 277, 254, 227, 174, 154, 138, 110, 145]), // West US
  city('texas', translatable('Texas'), -98.5, 29.4, [26, 53, 36, 139, 104, 113, 114, 119, 125, 133, 242, 208, 243, 199, 172, 152, 129, 161]), // South Central US
  city('iowa', translatable('Iowa'), -93.6, 41.6, [29, 29, 149, 103, 108, 117, 112, 122, 130, 242, 195, 226, 198, 177, 159, 137, 178]), // Central US
  city('toronto', translatable('Toronto'), -79.4, 43.7, [19, 132, 77, 81, 90, 91, 99, 108, 230, 175, 201, 221, 198, 180, 157, 199]), // Canada Central
  city('virginia', translatable('Virginia'), -78.4, 36.7, [121, 74, 80, 90, 85, 95, 101, 220, 184, 205, 235, 212, 193, 172, 199]), // East US
  city('sao-paulo', translatable('São Paulo'), -46.6, -23.6, [174, 182, 191, 187, 198, 205, 323, 283, 307, 338, 318, 288, 265, 297]), // Brazil South
  city('dublin', translatable('Dublin'), -6.3, 53.3, [13, 21, 17, 28, 35, 173, 128, 148, 176, 232, 238, 229, 263]), // North Europe
  city('london', translatable('London'), -0.1, 51.5, [11, 12, 17, 32, 163, 119, 134, 167, 201, 239, 229, 260]), // UK South
  city('paris', translatable('Paris'), 2.4, 48.9, [13, 12, 40, 158, 114, 135, 160, 191, 238, 228, 255]), // France Central
  city('amsterdam', translatable('Amsterdam'), 4.9, 52.4, [17, 33, 171, 118, 142, 174, 206, 248, 238, 270]), // West Europe
  city('frankfurt', translatable('Frankfurt'), 8.7, 50.1, [29, 165, 119, 141, 167, 195, 246, 235, 265]), // Germany West Central
  city('sweden', translatable('Sweden'), 17.1, 60.7, [188, 143, 159, 189, 212, 259, 251, 279]), // Sweden Central
  city('johannesburg', translatable('Johannesburg'), 28, -26.2, [107, 135, 180, 211, 241, 248, 269]), // South Africa North
  city('dubai', translatable('Dubai'), 55.3, 25.3, [32, 80, 108, 138, 148, 168]), // UAE North
  city('pune', translatable('Pune'), 73.9, 18.5, [59, 90, 124, 127, 151]), // Central India
  city('singapore', translatable('Singapore'), 103.8, 1.3, [40, 68, 74, 96]), // Southeast Asia
  city('hong-kong', translatable('Hong Kong'), 114.2, 22.3, [39, 49, 118]), // East Asia
  city('seoul', translatable('Seoul'), 127, 37.6, [31, 127]), // Korea Central
  city('tokyo', translatable('Tokyo'), 139.7, 35.7, [103]), // Japan East
  city('sydney', translatable('Sydney'), 151.2, -33.9, []), // Australia East
];

export const cityNamed = (name: string): City | undefined => CITIES.find((one) => one.name === name);

/** In ms; `undefined` unless these are two known cities. */
export function roundTripMs(one: string, other: string): number | undefined {
  const [west = -1, east = -1] = [one, other]
    .map((name) => CITIES.findIndex((city) => city.name === name))
    .sort((a, b) => a - b);
  return CITIES[west]?.eastwards[east - west - 1];
}
