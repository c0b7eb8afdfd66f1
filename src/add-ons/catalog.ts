import { type Catalog, catalog } from '../images/index.ts';
import { findAddOnImage } from './images.ts';

/** All images of the lab's registry. The add-ons load when it is asked for an image that `catalog` lacks. */
export const catalogWithAddOns: Catalog = { ...catalog, addOn: (repository) => findAddOnImage(repository) };
